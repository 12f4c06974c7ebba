scenario: the WAL archive fails, and then is slow during a switchover
about: Archiving must catch up after the failure, and a slow archive may only delay the switchover.
environment: { based-on: three-nodes, archive: on }
needs: [archive]
workload: { writes: 50/s }
steps:
  - cut-archive: { node: leader, by: refusal }
  - sql: { on: leader, run: select pg_switch_wal() }
  - sql: { on: leader, run: select failed_count > 0 from pg_stat_archiver, result: t }
    within: 10s
  - heal: leader
  - sql: { on: leader, run: [select pg_switch_wal(), select last_archived_time > last_failed_time from pg_stat_archiver], result: t }
    within: 20s
  - slow-archive: { node: every-node, latency: 200ms }
  - switchover: { to: any-replica }
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 15s }
  acknowledged-writes-lost: { exactly: 0 }
