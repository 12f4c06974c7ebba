scenario: the disk of the primary hangs
about: >-
  The server answers queries, but no commit returns. Writes must be back within twice the ttl
  and 10 s.
environment: { based-on: three-nodes-quorum, store: { members: 1 }, agent: { ttl: 10s } }
needs: [synchronous-mode]
workload: { writes: 20/s }
steps:
  - slow-disk: { node: leader, fsync: 40s }
  - expect: { leader: another-node }
    within: 30s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
