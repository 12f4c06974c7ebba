scenario: a dropped table is restored
about: >-
  Somebody drops a table after a failover. A restore to the moment before must have the table, every
  earlier write, and no later one.
environment: { based-on: three-nodes, archive: pgbackrest }
needs: archive
workload: { writes: 100/s }
steps:
  - backup: {}
  - kill: leader
  - expect: { writes: flowing }
    within: 60s
  - sql: { on: leader, run: "create table orders as select generate_series(1, 1000)" }
  - restore-point: before-the-drop
  - sql: { on: leader, run: drop table orders }
promises:
  backup-restores: { to: before-the-drop, query: select count(*) from orders, result: "1000" }
