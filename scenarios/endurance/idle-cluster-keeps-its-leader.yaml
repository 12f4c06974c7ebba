scenario: an idle cluster with fast failover keeps its leader
about: >-
  No WAL arrives at the standbys for minutes. They must not take that for a failure of the primary.
environment: three-nodes-fast-failover
workload: { reads: 1/s }
steps:
  - wait: 3m
promises:
  leader-changes: { exactly: 0 }
