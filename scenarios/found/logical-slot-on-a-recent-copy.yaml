scenario: a recent copy takes over while the consumer of a logical slot is behind
about: >-
  The replica is reinitialized, so it lacks the WAL at which the slot stands. It has to fetch that
  WAL with the slot. A new slot after the failover would skip all unread changes.
incident: https://github.com/patroni/patroni/issues/1056
environment:
  based-on: three-nodes
  nodes: 2
  agent: { configuration: { slots: { feed: { type: logical, database: ordeal, plugin: test_decoding } } } }
  postgresql: { parameters: { wal_level: logical, checkpoint_completion_target: 0 } }
workload: { writes: 20/s, consumer: { slot: feed, interval: 45s } }
steps:
  - after: 5s
    reinitialize: any-replica
  - after: 20s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - wait: 25s
promises:
  changes-skipped: { exactly: 0 }
