scenario: twenty switchovers and a rolling restart fail no request
about: >-
  The clients write through a PgBouncer that is paused during each switchover, by the reference
  agent or, under Patroni, by the step. Their requests wait, and none fails.
environment: three-nodes-pooler
needs: pooler
workload: { writes: 200/s, statement-limit: 20s, queue-limit: 20s }
steps:
  - repeat: 20
    steps:
      - after: 2s
        switchover: {}
      - expect: { streaming: 2 }
        within: 60s
  - rolling-restart: {}
promises:
  requests-failed: { exactly: 0 }
  longest-pause: { at-most: 10s, median: 500ms }
  total-downtime: { at-most: 2min }
  leader-changes: { exactly: 21 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni: { breaks: longest-pause, because: Patroni's switchover takes longer than half a second. }
