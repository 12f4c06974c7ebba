scenario: a cluster is removed from the store, and a former replica is started as its primary
about: >-
  As after `patronictl remove` and a point-in-time recovery, for which the manual promotion stands.
  The records of the former cluster must not undo it.
environment: three-nodes-synchronous
first-leader: node1
workload: { writes: 10/s }
steps:
  - power-off: [node1, node2]
  - kill: { agent: node3 }
  - promote-server: node3
  - after: 7s
    delete-keys: all
  - after: 1s
    start: node3
  - after: 10s
    expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
