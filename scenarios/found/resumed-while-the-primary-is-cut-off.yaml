scenario: maintenance mode ends while the primary is cut off
about: >-
  node3 cannot learn that maintenance has ended, so nothing stops its server. The replicas must wait
  for it.
environment: three-nodes
first-leader: node3
workload: { writes: 50/s, beside-nodes: on }
steps:
  - maintenance: on
  - after: 3s
    cut: { between: node3, and: [node1, node2, every-dcs-member], by: silence }
  - after: 10s
    maintenance: off
  - wait: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
