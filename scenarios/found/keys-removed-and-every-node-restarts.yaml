scenario: all keys are deleted while every node is down
about: >-
  Only the files of the agents show that node1 led last. The lagging replica returns first and must
  wait; once all nodes run, one of them must lead.
environment: { based-on: three-nodes-synchronous, agent: { tags: { node2: { sync_priority: 2 } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: node3, services: postgresql, by: refusal }
  - after: 1s
    power-off: [node1, node2, node3]
  - delete-keys: all
  - after: 1s
    start: node3
  - after: 20s
    start: [node1, node2]
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
