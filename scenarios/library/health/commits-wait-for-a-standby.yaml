scenario: commits wait for standbys that cannot replicate
about: The primary is healthy although no commit returns, so it stays the leader.
environment: { based-on: three-nodes-synchronous, store: { members: 1 }, replication: { mode: strict } }
needs: [strict-mode]
workload: { writes: 20/s }
steps:
  - cut: { between: leader, and: every-replica, services: postgresql, by: silence }
  - after: 20s
    expect: { writes: stopped }
    within: 2s
  - heal: the-cut
  - expect: { writes: flowing }
    within: 60s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
