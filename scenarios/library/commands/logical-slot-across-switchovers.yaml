scenario: a logical slot survives two switchovers
about: >-
  A slot that the agents keep must follow on every standby, and after each switchover return the
  row that its consumer has not seen, and no other.
incident: https://github.com/patroni/patroni/issues/3488
environment:
  based-on: three-nodes
  agent: { configuration: { slots: { kept: { type: logical, database: postgres, plugin: test_decoding } } } }
  postgresql: { parameters: { wal_level: logical, hot_standby_feedback: "on" } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - sql: { on: node1, database: postgres, run: [create table marks (n int), insert into marks values (1)] }
  - sql: &take
      on: leader
      database: postgres
      run: >-
        select string_agg(split_part(data, ']:', 2), ' ') from pg_logical_slot_get_changes('kept', null, null)
        where data like '%INSERT%'
  - sql: { on: every-replica, run: select count(*) from pg_replication_slots where slot_name = 'kept', result: "1" }
    within: 40s
  - after: 5s
    sql: { on: node1, database: postgres, run: insert into marks values (100) }
  - switchover: { to: node2 }
  - sql: { <<: *take, result: "100" }
    within: 10s
  - expect: { streaming: 2 }
    within: 40s
  - after: 10s
    sql: { on: node2, database: postgres, run: insert into marks values (200) }
  - switchover: { to: node1 }
  - sql: { <<: *take, result: "200" }
    within: 10s
promises:
  acknowledged-writes-lost: { exactly: 0 }
