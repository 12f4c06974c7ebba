scenario: a power loss discards the mark of a segment that waits for the archive
about: >-
  PostgreSQL creates the `.ready` file without fsync, so a power loss can remove it. Here a step does that.
  Only the checkpoint that would remove the segment marks it again.
environment: { based-on: three-nodes, nodes: 1, store: { members: 1 }, archive: on }
needs: [archive]
workload: { writes: 20/s }
steps:
  - cut-archive: { node: node1, by: refusal }
  - sql: { on: node1, run: select pg_switch_wal() }
  - after: 1s
    exec: { on: node1, run: rm "$PGDATA"/pg_wal/archive_status/????????????????????????.ready }
  - power-off: node1
  - after: 2s
    heal: everything
  - expect: { writes: flowing }
    within: 60s
promises:
  archive-complete: {}
expected:
  patroni:
    breaks: archive-complete
    because: Patroni 4.1.5 does not look for segments without a status after a crash.
