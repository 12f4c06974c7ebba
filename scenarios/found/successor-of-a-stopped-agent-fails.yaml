scenario: the leader's agent is stopped, and its successor fails before its promotion
about: >-
  Strict mode, so the former leader and the third node together have every acknowledged commit.
  Found by `explore`.
environment: { based-on: three-nodes-synchronous, replication: { mode: strict } }
workload: { writes: 50/s }
steps:
  - stop: leader
    for: 100ms
  - kill: leader
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
