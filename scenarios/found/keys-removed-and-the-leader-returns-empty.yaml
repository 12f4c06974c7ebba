scenario: all keys are deleted, and the last leader returns without its data
about: >-
  It must not bootstrap a new cluster beside the replicas. They need not wait for a node that has no
  data, so the most advanced one leads.
environment: three-nodes-synchronous
first-leader: node1
workload: { writes: 50/s }
steps:
  - wipe: node1
  - delete-keys: all
  - after: 15s
    start: node1
  - expect: { writes: flowing }
    within: 30s
promises:
  acknowledged-writes-lost: { exactly: 0 }
