scenario: the primary loses power with more unacknowledged WAL than maximum_lag_on_failover
about: >-
  The standbys have every acknowledged commit, so one of them must take over. The low limit stands
  for a bulk load.
environment: { based-on: three-nodes-quorum, replication: { maximum-lag-on-failover: 1KB } }
workload: { writes: 20/s, writers: 40 }
steps:
  - cut: { between: leader, and: every-replica, services: postgresql, by: stall }
  - after: 3s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
