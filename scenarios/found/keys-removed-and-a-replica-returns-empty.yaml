scenario: all keys are deleted while the primary is down, and a replica returns without its data
about: >-
  It must not bootstrap a new cluster while the other replica waits for the last leader.
environment: { based-on: three-nodes-synchronous, agent: { tags: { node2: { sync_priority: 2 } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - wipe: node3
  - power-off: node1
  - delete-keys: all
  - after: 15s
    start: node3
  - after: 10s
    start: node1
  - wait: 15s
promises:
  acknowledged-writes-lost: { exactly: 0 }
