scenario: the holder of a restored leader key starts before the node that knows better
about: >-
  It has to ask the other members again before its promotion.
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
  - start: node1
  - after: 600ms
    start: node3
  - wait: 25s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
