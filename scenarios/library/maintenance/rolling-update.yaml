scenario: a rolling update fails no request
about: >-
  Each node gets a new container, the replicas first. The primary follows after a switchover, during
  which PgBouncer holds the requests back.
environment: three-nodes-pooler
needs: pooler
workload: { writes: 100/s, statement-limit: 20s, queue-limit: 20s }
steps:
  - rolling-update: {}
promises:
  requests-failed: { exactly: 0 }
  longest-pause: { at-most: 10s }
  leader-changes: { exactly: 1 }
  acknowledged-writes-lost: { exactly: 0 }
