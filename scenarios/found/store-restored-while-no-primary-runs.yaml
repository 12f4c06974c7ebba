scenario: the store is restored from a snapshot while every node is down
about: >-
  The snapshot names node1 as the leader, which missed the term of node2. It learns of that term
  from node3, and both wait for node2.
environment: { based-on: three-nodes-synchronous, agent: { tags: { node2: { sync_priority: 2 } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - store-snapshot: take
  - power-off: node1
  - expect: { leader: node2 }
    within: 20s
  - expect: { writes: flowing }
    within: 20s
  - after: 3s
    cut: { between: node2, and: node3, services: postgresql, by: refusal }
  - after: 4s
    power-off: [node2, node3]
  - store-snapshot: restore
  - start: node3
  - after: 1s
    start: node1
  - wait: 25s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
