scenario: a replica without the logical slot takes over, and the store has forgotten the slot
about: >-
  A replica that is reinitialized in maintenance mode copies no logical slot. After the failover the
  slot must stay missing, so that its consumer gets an error instead of only the later changes.
environment:
  based-on: three-nodes
  nodes: 2
  agent:
    configuration: { slots: { feed: { type: logical, database: ordeal, plugin: test_decoding } } }
  postgresql: { parameters: { wal_level: logical, checkpoint_completion_target: 0 } }
workload: { writes: 20/s, consumer: { slot: feed, interval: 4s } }
steps:
  - after: 5s
    maintenance: on
  - after: 2s
    reinitialize: any-replica
  - after: 15s
    power-off: leader
  - delete-keys: status
  - maintenance: off
  - after: 10s
    failover: { to: any-replica }
  - expect: { leader: another-node }
    within: 40s
  - wait: 10s
promises:
  changes-skipped: { exactly: 0 }
