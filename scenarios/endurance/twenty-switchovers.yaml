scenario: twenty switchovers through PgBouncer pause the writes for half a second
about: Measures the pause. Its bound needs an otherwise idle machine.
environment: three-nodes-pooler
needs: pooler
workload: { writes: 200/s, writers: 8, statement-limit: 20s, queue-limit: 20s }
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
  longest-pause: { at-most: 20s, median: 500ms }
  total-downtime: { at-most: 2min }
  leader-changes: { exactly: 21 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni: { breaks: longest-pause, because: Patroni's switchover takes longer than half a second. }
