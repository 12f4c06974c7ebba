scenario: the holder of a restored leader key cannot reach the other members
about: >-
  node3 publishes its record in its member key, so node1 learns of the later term from the store.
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
  - after: 5s
    cut: { between: node1, and: [node2, node3], services: rest, by: refusal }
    for: 6s
  - power-off: node2
  - store-snapshot: restore
  - start: node1
  - wait: 25s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
