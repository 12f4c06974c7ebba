scenario: a quorum voter with replay lag and then its agent restart before the election
about: >-
  As restarted-voter.yaml, and the new agent has never seen what the standby received.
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
  - after: 2s
    kill: { agent: the-slowed }
    for: 300ms
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 60s
  - reconfigure: { postgresql.recovery_conf.recovery_min_apply_delay: 0 }
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
