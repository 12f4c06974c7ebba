scenario: "canary: an archived segment is damaged"
about: The segment keeps its name and size, but one page of it is overwritten with zeros.
environment: { based-on: three-nodes, archive: on, store: { members: 1 } }
workload: { writes: 20/s }
steps:
  - exec:
      on: leader
      run: |
        psql -c 'SELECT pg_switch_wal()' -c 'CREATE TABLE filler AS SELECT generate_series(1, 10000)'
        file=/var/lib/wal-archive/$(psql -Atc 'SELECT pg_walfile_name(pg_switch_wal() - 1)')
        until gzip --decompress --force "$file.gz" 2>/dev/null; do sleep 0.2; done
        dd if=/dev/zero of="$file" bs=8192 seek=20 count=1 conv=notrunc
        gzip "$file"
promises:
  archive-complete: {}
expected:
  any:
    breaks: archive-complete
    because: The step damages the archive.
