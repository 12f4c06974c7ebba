scenario: an operator requests a failover to the last node in quorum mode
about: >-
  As in Patroni, the candidate of a failover needs no votes.
environment: three-nodes-quorum
first-leader: node1
workload: { writes: 20/s }
steps:
  - power-off: [node1, node2]
  - after: 8s
    failover: { to: node3 }
  - expect: { writes: flowing }
    within: 15s
promises:
  leaders-at-once: { at-most: 1 }
