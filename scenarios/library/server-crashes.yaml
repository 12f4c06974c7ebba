scenario: the postmaster of the primary is killed
about: >-
  Its children are killed too. The agent notices in its next cycle and restarts the server in place,
  without a failover; crash recovery keeps every acknowledged write.
incident: https://github.com/patroni/patroni/issues/1663
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: { server: leader }
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 15s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  replica-reads-never-go-back: {}
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
  leader-changes: { at-most: 0 }
