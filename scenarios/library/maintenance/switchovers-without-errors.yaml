scenario: switchovers and a rolling restart fail no request
about: >-
  The clients write through a PgBouncer that is paused during each switchover, by the reference
  agent or, under Patroni, by the step. Their requests wait, and none fails.
environment: three-nodes-pooler
needs: pooler
workload: { writes: 50/s, statement-limit: 20s, queue-limit: 20s }
steps:
  - repeat: 3
    steps:
      - after: 2s
        switchover: {}
      - expect: { streaming: 2 }
        within: 60s
  - rolling-restart: {}
promises:
  requests-failed: { exactly: 0 }
  longest-pause: { at-most: 15s }
  total-downtime: { at-most: 2min }
  leader-changes: { exactly: 4 }
  acknowledged-writes-lost: { exactly: 0 }
