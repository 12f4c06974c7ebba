scenario: a case
environment:
  based-on: three-nodes
  archive: on
  agent:
    configuration: { failsave_mode: true, postgresql: { recovery_conf: { recovery_min_apply_delay: 1s } } }
    tags: { node3: { no_failover: true, datacenter: west } }
workload: { writes: 100/s }
steps:
  - kill: leader
promises:
  writes-out: { at-most: 5s }
