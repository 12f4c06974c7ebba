scenario: both voters that acknowledged the last commits restart before the election
about: >-
  As restarted-voter.yaml, where every commit waits for two of three standbys.
incident: https://github.com/ClusterLabs/PAF/pull/227
environment:
  based-on: three-nodes-quorum
  nodes: 4
  replication: { standbys: 2 }
  agent: { ttl: 12s }
needs: [quorum-mode]
workload: { writes: 100/s }
steps:
  - reconfigure: { postgresql.recovery_conf.recovery_min_apply_delay: 10min }
  - after: 2s
    slow: { between: any-replica, and: proxy, latency: 1ms } # these two only name the voters
  - throttle: { between: another-replica, and: proxy, at-most: 10MB/s }
  - cut: { between: another-replica, and: leader, services: postgresql, by: silence }
  - after: 2s
    power-off: leader
  - kill: { server: the-slowed }
  - kill: { server: the-throttled }
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 60s
  - reconfigure: { postgresql.recovery_conf.recovery_min_apply_delay: 0 }
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
