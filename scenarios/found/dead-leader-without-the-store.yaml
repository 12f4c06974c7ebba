scenario: the leader loses the store, and its server dies and cannot start
about: >-
  The other agents still reach its REST API, which must stop reporting a primary.
environment: three-nodes
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: every-dcs-member, by: refusal }
  - disturb-calls: { node: node1, share: 100%, only: starts }
  - kill: { server: node1 }
  - expect: { leader: another-node }
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
