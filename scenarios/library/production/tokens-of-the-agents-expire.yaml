scenario: the tokens of the agents expire
about: >-
  The agents have to log in to etcd again every few seconds. The leader must keep its key, and the
  replicas must still be able to take it.
environment: { based-on: three-nodes, security: { token-lifetime: 4s } }
needs: [security]
workload: { writes: 100/s, reads: 50/s }
steps:
  - wait: 12s
  - power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { exactly: 1 }
  false-failovers: { at-most: 0 }
