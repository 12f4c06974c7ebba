scenario: a damaged backup is not restored
about: A file of the backup is overwritten in the repository.
environment: { based-on: three-nodes, archive: pgbackrest }
needs: archive
workload: { writes: 50/s }
steps:
  - backup: {}
  - exec: { on: leader, run: echo damaged | dd conv=notrunc bs=1 seek=100 of=$(ls /var/lib/wal-archive/pgbackrest/backup/main/latest/pg_data/global/1260*lz4 | head -n1) }
promises:
  backup-restores: {}
expected:
  any: { breaks: backup-restores, because: The file no longer matches its checksum. }
