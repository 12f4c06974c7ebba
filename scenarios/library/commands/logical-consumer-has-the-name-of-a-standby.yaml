scenario: a logical consumer with a standby's name is the only receiver left in strict mode
about: >-
  PostgreSQL lets any replication client confirm commits if synchronous_standby_names has its name,
  or a star. With no standby left, a commit must not return.
environment:
  based-on: three-nodes-synchronous
  nodes: 2
  store: { members: 1 }
  replication: { mode: strict }
  agent: { configuration: { ignore_slots: [{ type: logical }] } }
  postgresql: { parameters: { wal_level: logical } }
first-leader: node1
workload: { writes: 50/s, statement-limit: 1s }
steps:
  - sql: { on: node1, run: create table marks (id int) }
  - foreign-receiver: { node: node1, name: node2, kind: logical }
  - sql: { on: node1, run: "select count(*) from pg_stat_replication where state = 'streaming'", result: "2" }
    within: 20s
  - kill: node2
  - after: 3s
    exec:
      on: node1
      run: timeout 6 psql -qc 'insert into marks values (1)' && echo acknowledged || echo waits
      result: waits
promises:
  leader-changes: { exactly: 0 }
expected:
  patroni:
    breaks: story
    because: Patroni waits for the plain name of a standby, or for any client in strict mode.
