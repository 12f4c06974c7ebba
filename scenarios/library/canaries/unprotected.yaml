scenario: "canary: an environment with TLS, and nothing else"
about: >-
  Nobody asks for a client certificate, every store account may use all keys, and the proxy has
  neither filters nor isolation. Its idle clients notice a failover only at their next query.
environment: { based-on: three-nodes, security: { client-certificates: off, access-control: off } }
needs: [security]
workload: { writes: 20/s, idle-clients: 20, idle-interval: 8s }
steps:
  - switchover: {}
promises:
  unauthorized-clients-refused: {}
  traffic-filtered: { connections-per-client: 10 }
  proxy-isolated: {}
  clients-served-again: { within: 3s }
expected:
  any:
    breaks: [unauthorized-clients-refused, traffic-filtered, proxy-isolated, clients-served-again]
    because: The environment is configured without protection.
