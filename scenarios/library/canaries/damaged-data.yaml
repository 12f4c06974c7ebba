scenario: "canary: damage that the clients do not notice"
about: >-
  An index misses a row, a replica loses the file of a table, and a segment is deleted from the archive.
environment: { based-on: three-nodes, archive: on, data: { size: 15MB } }
workload: { writes: 20/s }
steps:
  - exec:
      on: leader
      run: |
        ready() { psql data -c "UPDATE pg_index SET indisready = $1 WHERE indrelid = 'pgbench_tellers'::regclass"; }
        ready false
        psql data -c 'INSERT INTO pgbench_tellers VALUES (0, 1, 0)'
        ready true
        segment=$(psql -Atc 'SELECT pg_walfile_name(pg_switch_wal() - 1)')
        until rm "/var/lib/wal-archive/$segment.gz" 2>/dev/null; do sleep 0.2; done
  - exec:
      on: any-replica
      run: truncate -s 0 "$PGDATA/$(psql data -Atc "SELECT pg_relation_filepath('pgbench_accounts')")"
promises:
  data-intact: {}
  replicas-identical: {}
  archive-complete: {}
expected:
  any:
    breaks: [data-intact, replicas-identical, archive-complete]
    because: The steps damage the stored data.
