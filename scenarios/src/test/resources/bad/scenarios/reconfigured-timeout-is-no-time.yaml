scenario: a timeout that is no time
environment: three-nodes-fast-failover
workload: { writes: 10/s }
steps:
  - reconfigure: { fast_failover_timeout: quick }
promises:
  leaders-at-once: { at-most: 1 }
