scenario: a switchover is scheduled for later, and the primary is cut off in maintenance mode
about: >-
  The candidate of a request that is not due must not be promoted.
environment: three-nodes
first-leader: node1
workload: { writes: 50/s, beside-nodes: on }
steps:
  - schedule: { switchover: { to: node2 }, in: 1h }
  - after: 2s
    maintenance: on
  - after: 3s
    cut: { between: node1, and: [node2, node3, every-dcs-member], by: silence }
  - wait: 20s
  - heal: the-cut
  - after: 5s
    maintenance: off
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
