scenario: the replica with the most WAL cannot reach the store when the primary fails
about: >-
  It cannot take the leader key, so the other replica streams its WAL and leads.
environment: three-nodes
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: node2, services: postgresql, by: refusal }
  - after: 2s
    power-off: node1
  - after: 2s
    cut: { between: node3, and: every-dcs-member, by: refusal }
  - expect: { leader: node2 }
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { at-most: 5 }
