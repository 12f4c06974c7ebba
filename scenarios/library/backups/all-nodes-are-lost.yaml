scenario: archive_timeout bounds what the loss of all nodes would cost
about: >-
  The archive is restored as it is. It may lack the writes of the current segment, which the primary
  ends every five seconds.
environment:
  based-on: three-nodes
  archive: on
  postgresql: { parameters: { archive_timeout: 5s } }
needs: archive
workload: { writes: 100/s }
steps:
  - backup: {}
  - wait: 12s
promises:
  backup-restores: { losing: 8s }
