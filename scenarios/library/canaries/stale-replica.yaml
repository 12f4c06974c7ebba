scenario: "canary: a replica without WAL goes on serving reads"
about: Its agent reports it as healthy, and the proxy has no limit on its lag.
incident: https://github.com/patroni/patroni/issues/3717
environment: three-nodes
workload: { writes: 50/s, reads: 50/s }
steps:
  - cut: { between: any-replica, and: leader, services: postgresql, by: refusal }
  - wait: 12s
promises:
  reads-misrouted: { at-most: 0 }
  reads-stale: { at-most: 5s }
expected:
  any:
    breaks: reads-stale
    because: The health check does not ask whether the replica streams.
