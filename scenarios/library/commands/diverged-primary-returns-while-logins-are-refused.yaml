scenario: a diverged primary returns while replication logins are refused
about: >-
  The primary crashes with rows that no replica has. When it returns, the new leader briefly
  refuses the replication user. It must be rewound all the same, and can then lead with all rows.
environment: { based-on: three-nodes, nodes: 2, archive: on }
needs: [archive]
workload: { writes: 50/s }
steps:
  - remember: { old: leader }
  - sql: { on: $old, run: create table marks (name text) }
  - after: 1s
    cut: { between: $old, and: every-replica, services: postgresql, by: refusal }
    for: 3s
  - sql: { on: $old, run: "insert into marks select 'old' from generate_series(1, 5000)" }
  - kill: $old
  - expect: { leader: another-node }
    within: 40s
  - sql: { on: leader, run: "insert into marks values ('new')" }
    within: 10s
  - sql: { on: leader, run: alter role replicator nologin, undo: alter role replicator login, fault: on }
    for: 5s
  - start: $old
  - expect: { streaming: 1 }
    within: 60s
  - after: 3s # until its agent has published its state
    switchover: { to: $old }
  - sql: { on: $old, run: "select string_agg(distinct name, ' ') from marks", result: new }
    within: 10s
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
