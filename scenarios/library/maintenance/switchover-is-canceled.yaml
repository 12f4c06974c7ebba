scenario: the pooler is resumed after a switchover that fails
about: >-
  Replication is cut while an open transaction keeps the leader waiting for PgBouncer. No replica
  receives the last WAL, so the leader cancels the switchover and starts its server again.
environment: three-nodes-pooler
needs: [pooler, reference-agent]
workload: { writes: 20/s, statement-limit: 30s, queue-limit: 30s }
steps:
  - remember: { old: leader }
  - exec: { on: any-replica, run: psql --host=pooler --port=5000 --command='select pg_sleep(10)' || true }
    background: on
  - switchover: {}
    background: on
  - exec:
      on: pooler
      run: |
        . /etc/ordeal/passwords
        PGPASSWORD=$ORDEAL psql --host=127.0.0.1 --port=5000 --username=ordeal --command='show state' pgbouncer | grep -q 'paused *| yes'
    within: 5s
  - cut: { between: $old, and: every-replica, services: postgresql, by: refusal }
  - expect: { writes: stopped }
    within: 5s
  - expect: { writes: flowing }
    within: 25s
promises:
  requests-failed: { exactly: 0 }
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
