scenario: the key sync is deleted while only an asynchronous replica runs
about: >-
  The replica lacks acknowledged commits. It must wait for the nodes that may have them.
environment: { based-on: three-nodes-synchronous, agent: { tags: { node2: { sync_priority: 2 } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: node3, services: postgresql, by: refusal }
  - after: 1s
    power-off: [node1, node2]
  - delete-keys: sync
  - wait: 25s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
