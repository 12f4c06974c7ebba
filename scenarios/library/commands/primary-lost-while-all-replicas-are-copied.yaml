scenario: the primary is lost while both replicas are being reinitialized
about: >-
  Both replicas fall behind max_slot_wal_keep_size and begin a new copy. Nobody has asked for their
  data to be deleted, so each must still have it when the copy fails.
environment:
  based-on: three-nodes-quorum
  store: { members: 1 }
  agent: { ttl: 10s }
  postgresql: { parameters: { max_slot_wal_keep_size: 32MB } }
needs: [synchronous-mode]
first-leader: node1
offset: none
workload: { writes: 20/s }
steps:
  - sql: { on: node1, run: create table marks (n int) }
  - throttle: { between: node1, and: [node2, node3], services: postgresql, at-most: 1MB/s }
  - sql:
      on: node1
      run:
        - do $$ begin for i in 1..7 loop perform pg_logical_emit_message(false, 'burst', ''); perform pg_switch_wal(); end loop; end $$
        - checkpoint
  - reset: { between: node1, and: [node2, node3], services: postgresql }
  - after: 10s
    power-off: node1
  - after: 2s
    exec: { on: [node2, node3], run: test -e $PGDATA/global/pg_control }
promises:
  leaders-at-once: { at-most: 1 }
