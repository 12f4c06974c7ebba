scenario: a consumer misses changes if its slot is created again
about: A script drops the slot and creates a new one a moment later, which begins at the end of the WAL.
environment:
  based-on: three-nodes
  agent: { configuration: { slots: { feed: { type: logical, database: ordeal, plugin: pgoutput } } } }
  postgresql: { parameters: { wal_level: logical, checkpoint_completion_target: 0 } }
workload: { writes: 100/s, consumer: { slot: feed, interval: 1s } }
steps:
  - sql:
      on: leader
      run:
        - select pg_terminate_backend(active_pid, 1000) from pg_replication_slots where slot_name = 'feed'
        - select pg_drop_replication_slot('feed')
        - select pg_sleep(0.2)
    within: 10s
  - sql:
      on: leader
      run: >-
        select pg_create_logical_replication_slot('feed', 'pgoutput')
        where not exists (select from pg_replication_slots where slot_name = 'feed')
    within: 10s
  - wait: 2s
promises:
  changes-delivered: {}
expected:
  any: { breaks: changes-delivered, because: The new slot begins after writes that the consumer has not read. }
