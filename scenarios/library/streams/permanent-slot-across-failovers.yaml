scenario: the consumer of a permanent slot misses nothing in three failovers
about: >-
  A consumer streams a slot that the agents keep on every node. The primary is killed three times,
  each time after all nodes have the slot again.
environment:
  based-on: three-nodes-synchronous
  agent: { configuration: { slots: { feed: { type: logical, database: ordeal, plugin: pgoutput } } } }
  postgresql: { parameters: { wal_level: logical, checkpoint_completion_target: 0 } }
workload: { writes: 50/s, consumer: { slot: feed, interval: 100ms } }
steps:
  - repeat: 3
    steps:
      - sql: { on: every-node, run: select count(*) from pg_replication_slots where slot_name = 'feed', result: "1" }
        within: 90s
      - expect: { streaming: 2 }
        within: 90s
      - remember: { next: synchronous-standby }
      - after: 1s
        kill: leader
      - expect: { leader: another-node }
        within: 60s
      - expect: { writes: flowing }
        within: 30s
      - start: the-killed
promises:
  changes-delivered: {}
  leader-changes: { exactly: 3 }
expected:
  patroni:
    may-break: changes-delivered
    because: >-
      Patroni copies a slot without the snapshots of logical decoding. The new primary may have to build
      one, and skips the transactions before it.
