scenario: a primary that crashed during a spread checkpoint is rewound
about: >-
  pg_rewind reads the WAL since the last complete checkpoint, which is more than wal_keep_size here.
  The crash recovery before the rewind must not remove it.
environment:
  based-on: three-nodes-quorum
  store: { members: 1 }
  agent: { ttl: 10s }
  postgresql: { parameters: { max_wal_size: 2GB } }
needs: [synchronous-mode]
first-leader: node1
offset: none
settle: 25s
workload: { writes: 20/s }
steps:
  - sql: { on: node1, run: [create table marks (n int), checkpoint, select pg_switch_wal(), "insert into marks select generate_series(1, 200000)", select pg_switch_wal(), insert into marks values (1)] }
  - after: 2s
    exec: { on: node1, run: "psql -c 'set statement_timeout = 1000' -c \"select pg_backup_start('only starts a spread checkpoint')\" || true" }
  - sql: { on: node1, run: [insert into marks values (2), select pg_switch_wal(), insert into marks values (3)] }
  - after: 1s
    cut: { between: node1, and: every-replica, services: postgresql, by: silence }
  - after: 500ms
    power-off: node1
  - expect: { leader: another-node }
    within: 45s
  - after: 1s
    heal: everything
promises:
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 25s }
