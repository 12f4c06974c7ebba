scenario: a quorum voter with replay lag restarts before the election
about: >-
  One standby alone has acknowledged the last commits, and has not replayed them. After its restart
  PostgreSQL reports no received position. If the replayed position counts as its vote, the other
  standby is elected without those commits.
incident: https://github.com/ClusterLabs/PAF/pull/227
environment: { based-on: three-nodes-quorum, agent: { ttl: 12s } }
needs: [quorum-mode]
workload: { writes: 100/s }
steps:
  - reconfigure: { postgresql.recovery_conf.recovery_min_apply_delay: 10min }
  - after: 2s
    slow: { between: any-replica, and: proxy, latency: 1ms } # only names the voter for later steps
  - cut: { between: another-replica, and: leader, services: postgresql, by: silence }
  - after: 2s
    power-off: leader
  - kill: { server: the-slowed }
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 60s
  - reconfigure: { postgresql.recovery_conf.recovery_min_apply_delay: 0 }
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni:
    breaks: acknowledged-writes-lost
    because: >-
      Patroni reports the replayed position as the received one while PostgreSQL has none.
