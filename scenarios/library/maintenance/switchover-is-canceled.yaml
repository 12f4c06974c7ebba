scenario: the pooler is resumed after a switchover that fails
about: >-
  No replica can receive the last WAL, so the leader cancels the switchover and starts its server
  again. The requests wait in PgBouncer meanwhile.
environment: three-nodes-pooler
needs: [pooler, reference-agent]
workload: { writes: 20/s, statement-limit: 30s, queue-limit: 30s }
steps:
  - remember: { old: leader }
  - exec: { on: any-replica, run: psql --host=pooler --port=5000 --command='select pg_sleep(2)' }
    background: on
  - switchover: {}
    background: on
  - after: 500ms
    cut: { between: $old, and: every-replica, services: postgresql, by: refusal }
  - expect: { writes: stopped }
    within: 5s
  - expect: { writes: flowing }
    within: 25s
promises:
  requests-failed: { exactly: 0 }
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
