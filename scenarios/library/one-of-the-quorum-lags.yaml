scenario: with quorum commit the primary loses power while one standby lags
about: >-
  Every commit waits for any one of two standbys, and one of them is slow, so it is always the other
  that confirms. Only that one has all acknowledged writes, and it must be the one that is elected.
incident: https://github.com/cloudnative-pg/cloudnative-pg/issues/11114
environment: { based-on: three-nodes-quorum, replication: { maximum-lag-on-failover: 64MB } }
needs: [quorum-mode, two-replicas]
workload: { writes: 100/s, reads: 50/s, registers: 20/s }
steps:
  - throttle: { between: any-replica, and: leader, services: postgresql, at-most: 1KB/s }
  - after: 3s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  registers-linearizable: { limit: 30s }
  every-node-streams-again: { within: 60s }
