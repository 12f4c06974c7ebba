scenario: an operator begins to restore a backup while the agent copies the leader
about: >-
  The agent finds the data directory empty and starts a base backup. It must neither overwrite nor
  delete the files that appear there meanwhile.
environment:
  based-on: three-nodes
  nodes: 2
  postgresql: { parameters: { checkpoint_completion_target: 0 } }
needs: reference-agent
offset: none
workload: { writes: 20/s }
steps:
  - remember: { copy: any-replica }
  - throttle: { between: leader, and: $copy, services: postgresql, at-most: 8MB/s }
  - reinitialize: $copy
  - exec: { on: $copy, run: test -d $PGDATA.ordeal-copy/new/base && echo restored >$PGDATA/first-file }
    within: 20s
  - exec: { on: $copy, run: test ! -e $PGDATA.ordeal-copy }
    within: 40s
  - after: 3s
    exec: { on: $copy, run: ls $PGDATA, result: first-file }
  - exec: { on: $copy, run: rm $PGDATA/first-file }
  - heal: everything
  - expect: { streaming: 1 }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
