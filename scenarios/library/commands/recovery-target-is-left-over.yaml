scenario: a recovery target is left in the dynamic configuration
about: >-
  It remains from an earlier restore, and a maintenance script creates a restore point of that name
  again. Replicas must replay beyond it.
incident: https://github.com/patroni/patroni/issues/784
environment:
  based-on: three-nodes
  agent: { configuration: { postgresql: { recovery_conf: { recovery_target_name: before_release } } } }
offset: none
workload: { writes: 50/s }
steps:
  - sql:
      on: leader
      run:
        - create table marks (n int)
        - select pg_create_restore_point('before_release')
        - insert into marks values (1)
  - sql: { on: every-node, run: select count(*) from marks, result: "1" }
    within: 15s
settle: 20s
promises:
  leaders-at-once: { at-most: 1 }
