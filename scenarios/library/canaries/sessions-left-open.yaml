scenario: "canary: a proxy that leaves sessions to a former leader open"
about: >-
  The agent of the primary freezes, another node becomes the leader, and the proxy does not close
  its sessions to the old one.
environment: { based-on: three-nodes, agent: { kind: patroni }, proxy: { shutdown-sessions: off } }
workload: { writes: 100/s, reads: 50/s, long-sessions: 5 }
steps:
  - pause: { agent: leader }
  - expect: { leader: another-node }
    within: 40s
  - wait: 5s
allow: split-brain # Patroni cannot stop its server while it is frozen
promises:
  old-sessions-closed: { within: 2s }
expected:
  any:
    breaks: old-sessions-closed
    because: The proxy is configured to keep sessions open.
