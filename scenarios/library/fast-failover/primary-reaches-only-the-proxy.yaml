scenario: the primary is cut off from standbys and store, but not from the proxy
about: >-
  It must fail its health checks by itself, before its successor accepts writes.
environment: three-nodes-fast-failover
needs: [synchronous-mode, fast-failover]
workload: { writes: 200/s, registers: 50/s }
steps:
  - cut: { between: leader, and: [every-replica, every-dcs-member], by: silence }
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
