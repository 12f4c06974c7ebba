scenario: the node with the highest priority has handed over, and its successor fails
about: >-
  The request for a switchover is still in the store, so that node goes last. The others must not
  wait for it. Found by `explore` in the reference agent.
environment: { based-on: three-nodes, agent: { tags: { node3: { failover_priority: 2 } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - power-off: node1
  - write-key: { key: failover, value: '{"leader": "node3"}' }
  - expect: { leader: another-node }
    within: 20s
  - start: node1
promises:
  leaders-at-once: { at-most: 1 }
