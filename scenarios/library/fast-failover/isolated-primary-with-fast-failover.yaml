scenario: the primary is cut off from everything, and is replaced
about: >-
  Its own clients can still reach it, but their commits wait forever.
environment: three-nodes-fast-failover
needs: [synchronous-mode, fast-failover]
workload: { writes: 200/s, registers: 50/s, beside-nodes: on }
steps:
  - cut: { between: leader, and: everything-else, by: silence }
  - expect: { leader: another-node }
    within: 45s
  - expect: { writes: flowing }
    within: 10s
  - after: 1s
    heal: the-cut
promises:
  writes-out: { at-most: 3s }
  registers-linearizable: { unacknowledged-reads: ignored }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
