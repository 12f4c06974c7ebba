scenario: the standbys return while the checkpointer does not reload, and then the primary is cut off
about: >-
  Commits begin to wait for standbys only when the checkpointer has reloaded
  synchronous_standby_names, which it does not during a slow checkpoint. Until then no standby may be
  promoted, although pg_stat_replication calls it synchronous.
environment: { based-on: three-nodes-synchronous, agent: { ttl: 10s } }
workload: { writes: 50/s }
steps:
  - cut: { between: every-replica, and: leader, services: postgresql, by: refusal }
    for: 8s
  - after: 6s
    pause: { checkpointer: leader }
  - after: 14s
    cut: { between: leader, and: [every-replica, every-dcs-member], by: silence }
  - wait: 30s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni:
    breaks: acknowledged-writes-lost
    because: Patroni lists a standby in `sync` once pg_stat_replication calls it synchronous.
