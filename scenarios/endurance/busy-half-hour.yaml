scenario: no fast failover in half an hour under load
about: >-
  Clients keep the machine busy, and nothing fails, so the leader must not change.
environment: three-nodes-fast-failover
workload: { writes: 200/s, reads: 100/s }
steps:
  - wait: 30m
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  leader-changes: { at-most: 0 }
