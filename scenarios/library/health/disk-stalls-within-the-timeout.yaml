scenario: the disk of the primary stalls for less than primary_health_timeout
about: A snapshot holds up writes for several times the ttl, which the setting allows.
environment:
  based-on: three-nodes
  store: { members: 1 }
  agent: { configuration: { primary_health_timeout: 40 } }
workload: { writes: 20/s }
steps:
  - slow-disk: { node: leader, fsync: 20s }
  - after: 18s
    heal: everything
  - expect: { writes: flowing }
    within: 30s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
