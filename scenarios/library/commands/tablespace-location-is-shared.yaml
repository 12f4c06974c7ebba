scenario: a replica shares the location of a tablespace with another major version
about: >-
  That is the state after pg_upgrade. A reinitialization must not delete the other version's
  directory, nor its own data while pg_basebackup would refuse the location.
environment:
  based-on: three-nodes
  nodes: 2
  postgresql: { parameters: { checkpoint_completion_target: 0 } }
needs: reference-agent
offset: none
workload: { writes: 20/s }
steps:
  - remember: { copy: any-replica }
  - exec: { on: every-node, user: postgres, run: mkdir -p /tmp/space/PG_12_201909212 }
  - sql: { on: leader, run: [create tablespace space location '/tmp/space', create table marks tablespace space as select 1 as n] }
  - sql: &copied { on: $copy, run: select n from marks, result: "1" }
    within: 20s
  - exec: { on: $copy, run: touch $PGDATA/before-the-copy }
  - reinitialize: $copy
  - after: 4s
    sql: *copied
    within: 20s
  - exec: { on: $copy, run: test -e $PGDATA/before-the-copy }
  - exec: { on: every-node, run: rmdir /tmp/space/PG_12_201909212 }
  - reinitialize: $copy
  - exec: { on: $copy, run: test ! -e $PGDATA/before-the-copy }
    within: 20s
  - sql: *copied
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
