scenario: a logical consumer blocks the shutdown of a switchover
about: >-
  The consumer answers but confirms nothing, so its WAL sender would keep a fast shutdown waiting
  for ever.
incident: https://github.com/patroni/patroni/issues/3522
environment:
  based-on: three-nodes
  agent: { configuration: { ignore_slots: [{ type: logical }] } }
  postgresql: { parameters: { wal_level: logical } }
workload: { writes: 50/s }
steps:
  - exec:
      on: leader
      run: |
        python3 - <<'END'
        import psycopg2, psycopg2.extras as extras
        cursor = psycopg2.connect("", connection_factory=extras.LogicalReplicationConnection).cursor()
        cursor.create_replication_slot("feed", output_plugin="test_decoding")
        cursor.start_replication("feed", status_interval=1)
        first = []
        cursor.consume_stream(lambda m: (first.append(m.data_start), cursor.send_feedback(flush_lsn=first[0])))
        END
    background: on
  - sql: { on: leader, run: "select count(flush_lsn) from pg_stat_replication", result: "3" }
    within: 20s
  - switchover: { to: any-replica }
    background: on
  - expect: { leader: another-node }
    within: 20s
promises:
  writes-out: { at-most: 15s }
  acknowledged-writes-lost: { exactly: 0 }
