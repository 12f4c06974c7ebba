scenario: a restore stays on the old timeline if the archive lacks a history file
about: Without the history file, PostgreSQL does not know of the switchover.
environment: { based-on: three-nodes, archive: on }
needs: archive
workload: { writes: 50/s }
steps:
  - backup: {}
  - exec: { on: leader, run: find /var/lib/wal-archive -name '*.history.gz' >/tmp/before }
  - remember: { old: leader }
  - switchover: {}
  - expect: { streaming: 2 }
    within: 60s
  - exec: { on: $old, run: find /var/lib/wal-archive -name '*.history.gz' | grep -vxFf /tmp/before | xargs rm }
    within: 20s
promises:
  backup-restores: {}
expected:
  any: { breaks: backup-restores, because: The writes after the switchover are missing. }
