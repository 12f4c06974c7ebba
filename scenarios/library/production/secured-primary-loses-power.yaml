scenario: the primary of a secured environment loses power
about: >-
  TLS, access control, an isolated proxy and traffic filters must neither get in the way of a
  failover nor be lost in it.
environment:
  based-on: three-nodes
  security: on
  proxy: { threads: 2, isolation: on, postgresql-only: on, connections-per-client: 60 }
needs: [security]
workload: { writes: 100/s, reads: 50/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - after: 1s
    start: the-powered-off
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  unauthorized-clients-refused: {}
  proxy-isolated: {}
  traffic-filtered: { connections-per-client: 60 }
  every-node-streams-again: { within: 60s }
