scenario: a cluster is demoted while no standby receives its WAL
about: >-
  The cluster becomes a standby cluster and is promoted again. Only the old primary has the last
  writes, so it must stay the leader. Found by `explore` in the reference agent, which released the
  leader key after a clean stop, and later still did so with `primary_start_timeout` 0.
environment: { based-on: three-nodes, agent: { configuration: { primary_start_timeout: 0 } } }
workload: { writes: 50/s }
steps:
  - cut: { between: leader, and: every-replica, services: postgresql, by: refusal }
    for: 12s
  - after: 2s
    reconfigure: { standby_cluster.host: proxy, standby_cluster.port: 1 }
  - after: 12s
    reconfigure: { standby_cluster: null }
  - expect: { writes: flowing }
    within: 30s
promises:
  acknowledged-writes-lost: { exactly: 0 }
  leader-changes: { exactly: 0 }
