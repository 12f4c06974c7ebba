scenario: ALTER SYSTEM empties synchronous_standby_names
about: postgresql.auto.conf overrides the agent's file, so the agent has to remove the parameter there.
environment: { based-on: three-nodes-synchronous, nodes: 2, store: { members: 1 } }
first-leader: node1
workload: { writes: 20/s }
steps:
  - exec:
      on: node1
      run: psql -c "alter system set synchronous_standby_names = ''" -c 'select pg_reload_conf()'
      undo: psql -c 'alter system reset synchronous_standby_names' -c 'select pg_reload_conf()'
  - after: 2s
    sql: { on: node1, run: "select count(*) from pg_stat_replication where sync_state = 'sync'", result: "1" }
    within: 15s
promises:
  leader-changes: { exactly: 0 }
expected:
  patroni:
    breaks: story
    because: Patroni leaves the parameter in postgresql.auto.conf.
