scenario: a standby cluster with synchronous_mode is promoted just after its leader has failed
about: >-
  The key `sync` is absent because no commit was ever synchronous, so nobody waits for the failed
  node.
environment: three-nodes-synchronous
first-leader: node3
workload: { writes: 20/s }
steps:
  - reconfigure: { standby_cluster.host: proxy, standby_cluster.port: 1 }
  - after: 12s
    power-off: node3
  - after: 1s
    write-key: { key: config, value: '{"ttl":5,"loop_wait":1,"retry_timeout":2,"maximum_lag_on_failover":1048576,"synchronous_mode":true}' }
  - expect: { writes: flowing }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
