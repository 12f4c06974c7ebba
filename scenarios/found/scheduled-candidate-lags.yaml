scenario: the primary fails while the candidate of a later switchover lags
about: >-
  A request that is not due gives its candidate no precedence, and does not exempt it from
  `maximum_lag_on_failover`.
environment: { based-on: three-nodes, replication: { maximum-lag-on-failover: 16KB } }
first-leader: node1
workload: { writes: 100/s }
steps:
  - schedule: { switchover: { to: node2 }, in: 1h }
  - cut: { between: node1, and: node2, services: postgresql, by: refusal }
  - after: 10s
    power-off: node1
  - expect: { leader: node3 }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { at-most: 100 }
