scenario: the key status is invalid, and every agent restarts while there is no leader
about: >-
  No agent knows the last published position. Once all members answer, the position of the last
  leader takes its place. Found by `explore`.
environment: three-nodes
first-leader: node1
workload: { writes: 50/s }
steps:
  - power-off: node1
    for: 8s
  - write-key: { key: status, value: not valid }
  - kill: { agent: [node2, node3] }
    for: 100ms
  - after: 8s
    expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
