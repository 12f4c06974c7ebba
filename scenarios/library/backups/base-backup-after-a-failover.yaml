scenario: a base backup is restored across a failover
about: >-
  The primary of which the backup was taken loses power. The backup must be restorable to a moment on
  either timeline, and to the end of the archive.
environment: { based-on: three-nodes, archive: on }
needs: archive
workload: { writes: 100/s }
steps:
  - backup: {}
  - after: 1s
    restore-point: before-the-failover
  - after: 1s
    power-off: leader
  - expect: { writes: flowing }
    within: 60s
  - after: 1s
    restore-point: after-the-failover
  - wait: 1s
promises:
  backup-restores: { to: [before-the-failover, after-the-failover, latest], within: 60s }
  archive-complete: {}
