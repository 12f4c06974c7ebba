scenario: a new primary fails before a standby follows it, and the former primary returns
about: >-
  In strict mode, node2 acknowledges nothing without node3. The former primary has all earlier
  commits, so it and node3 can elect a leader without node2.
environment:
  based-on: three-nodes-synchronous
  replication: { mode: strict }
  agent: { tags: { node2: { sync_priority: 2 } } }
first-leader: node1
workload: { writes: 50/s, statement-limit: 1s }
steps:
  - cut: { between: node3, and: [node1, node2], services: postgresql, by: refusal }
  - after: 1s
    power-off: node1
  - expect: { leader: node2 }
    within: 20s
  - after: 2s
    power-off: node2
  - start: node1
  - expect: { leader: node1 }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
