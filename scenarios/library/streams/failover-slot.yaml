scenario: the consumer of a failover slot of PostgreSQL 17 misses nothing
about: >-
  PostgreSQL itself synchronizes the slot to the standbys. The primary is killed twice, and a former
  primary has to drop its own slot before it can have a copy.
environment:
  based-on: three-nodes-synchronous
  postgresql: { parameters: { wal_level: logical, hot_standby_feedback: "on", sync_replication_slots: "on" } }
workload: { writes: 50/s, consumer: { slot: feed, interval: 100ms, failover: on } }
steps:
  - repeat: 2
    steps:
      - expect: { streaming: 2 }
        within: 90s
      - sql: { on: every-replica, run: select count(*) from pg_replication_slots where synced and not temporary, result: "1" }
        within: 2min
      - remember: { next: synchronous-standby }
      - kill: leader
      - expect: { leader: another-node }
        within: 60s
      - expect: { writes: flowing }
        within: 30s
      - start: the-killed
promises:
  changes-delivered: {}
