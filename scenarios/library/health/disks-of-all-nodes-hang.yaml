scenario: the disks of all nodes hang
about: Shared storage stalls and recovers. No other node could do better, so the leader stays.
environment: { based-on: three-nodes, store: { members: 1 } }
workload: { writes: 20/s }
steps:
  - slow-disk: { node: every-node, fsync: 25s }
  - after: 18s
    heal: everything
  - expect: { writes: flowing }
    within: 30s
  - wait: 5s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
