scenario: a logical slot survives the reinitialization of the next leader, and a lost one is reported
about: >-
  The consumer is away and has not read row 1. The replica is reinitialized, so it lacks the WAL at
  which the slot stands, and then takes over. The consumer must get both rows. A slot that is then
  dropped stays missing until the operator creates it.
incident: https://github.com/patroni/patroni/issues/1056
environment:
  based-on: three-nodes
  nodes: 2
  agent:
    configuration:
      slots:
        away: { type: logical, database: postgres, plugin: test_decoding }
        feed: { type: logical, database: ordeal, plugin: test_decoding }
  postgresql: { parameters: { wal_level: logical, checkpoint_completion_target: 0 } }
needs: reference-agent
offset: none
workload: { writes: 20/s, consumer: { slot: feed } }
steps:
  - sql: &both { on: every-node, run: select count(*) from pg_replication_slots where slot_type = 'logical', result: "2" }
    within: 40s
  - remember: { old: leader, copy: any-replica }
  - sql:
      on: $old
      database: postgres
      run: [create table marks (n int), insert into marks values (1), select pg_switch_wal()]
  - expect: { streaming: 1 }
    within: 20s
  - exec: { on: $copy, run: touch $PGDATA/before-the-copy }
  - after: 3s
    reinitialize: $copy
  - exec: { on: $copy, run: test ! -e $PGDATA/before-the-copy }
    within: 60s
  - sql: *both
    within: 60s
  - expect: { streaming: 1 }
    within: 20s
  - after: 2s
    power-off: $old
  - sql: { on: $copy, database: postgres, run: insert into marks values (2) }
    within: 40s
  - sql:
      on: $copy
      database: postgres
      run: >-
        select string_agg(split_part(data, ']:', 2), ' ')
        from pg_logical_slot_peek_changes('away', null, null) where data like '%INSERT%'
      result: 1 2
  - sql: { on: $copy, run: select pg_drop_replication_slot('away') }
  - exec:
      on: $copy
      run: python3 -c "import json, urllib.request as u; print(*json.load(u.urlopen('http://localhost:8008/patroni'))['lost_slots'])"
      result: away
    within: 20s
  - sql: { on: $copy, database: postgres, run: "select pg_create_logical_replication_slot('away', 'test_decoding')" }
  - exec:
      on: $copy
      run: python3 -c "import urllib.request as u; print(u.urlopen('http://localhost:8008/metrics').read().decode())" | grep '^patroni_lost_slots.* 0$'
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
  changes-skipped: { exactly: 0 }
