scenario: a restore ends early if the archive lacks a segment
about: PostgreSQL takes a missing segment for the end of the archive, and reports no error.
environment: { based-on: three-nodes, archive: on }
needs: archive
workload: { writes: 50/s }
steps:
  - backup: {}
  - after: 1s
    exec:
      on: leader
      run: |
        file=/var/lib/wal-archive/$(psql -Atc 'select pg_walfile_name(pg_switch_wal() - 1)').gz
        until rm "$file" 2>/dev/null; do sleep 0.1; done
promises:
  backup-restores: {}
expected:
  any: { breaks: backup-restores, because: The writes of the removed segment and all later ones are missing. }
