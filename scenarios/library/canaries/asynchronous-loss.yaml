scenario: "canary: acknowledged writes are lost with the primary"
about: >-
  The standbys receive no WAL for three seconds while the primary acknowledges writes; then the
  primary loses power.
environment: { based-on: three-nodes, replication: { maximum-lag-on-failover: 64MB } }
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: leader, and: every-replica, services: postgresql, by: silence }
  - after: 3s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
promises:
  acknowledged-writes-lost: { exactly: 0 }
expected:
  any:
    breaks: acknowledged-writes-lost
    because: Asynchronous replication acknowledges before any standby has the write.
