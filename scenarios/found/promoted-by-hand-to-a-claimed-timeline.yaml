scenario: a standby that lags is promoted by hand to a timeline that another node has claimed
about: >-
  The standby with all commits claims a timeline, but its promotion fails. The manual promotion
  takes the same number. That server became the leader, and the last commits were lost.
environment: three-nodes-quorum
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node3, and: every-node, services: postgresql, by: silence }
  - disturb-calls: { node: node2, share: 100%, only: promotions }
  - after: 1s
    power-off: node1
  - after: 9s
    promote-server: node3
  - wait: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 100s }
