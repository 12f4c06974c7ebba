scenario: the pooler is resumed although the agent that paused it has died
about: >-
  An open transaction keeps the leader's agent waiting for PgBouncer, and the agent is killed in that
  time. The other members elect a new primary, and resume the pooler.
environment: three-nodes-pooler
needs: [pooler, reference-agent]
workload: { writes: 50/s, statement-limit: 30s, queue-limit: 30s }
steps:
  - remember: { old: leader }
  - exec: { on: any-replica, run: psql --host=pooler --port=5000 --command='select pg_sleep(4)' || true }
    background: on
  - switchover: {}
    background: on
  - exec:
      on: pooler
      run: |
        . /etc/ordeal/passwords
        PGPASSWORD=$ORDEAL psql --host=127.0.0.1 --port=5000 --username=ordeal --command='show state' pgbouncer | grep -q 'paused *| yes'
    within: 5s
  - kill: { agent: $old }
  - expect: { leader: another-node }
    within: 30s
  - expect: { writes: flowing }
    within: 10s
promises:
  longest-pause: { at-most: 20s }
