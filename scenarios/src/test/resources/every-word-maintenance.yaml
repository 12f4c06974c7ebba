# The words for maintenance, backups, change streams and alerts.
scenario: what else must survive
environment: { based-on: three-nodes, archive: pgbackrest, pooler: { in-front: on, pause: on }, postgresql: { parameters: { wal_level: logical } } }
alerts: { rules: ../../../library/alerts/rules.yml, interval: 5s, labels: { team: data } }
workload: { writes: 10/s, queue-limit: 5s, consumer: { slot: feed, failover: on } }
steps:
  - backup: {}
  - restore-point: before
  - repeat: 2
    steps:
      - rolling-restart: {}
  - rolling-update: { image: ordeal/postgres:local }
  - rolling-update: { patroni: 4.1.5 }
promises:
  requests-failed: { at-most: 1 }
  longest-pause: { at-most: 5s, median: 1s }
  total-downtime: { at-most: 30s }
  backup-restores: { to: [before, latest], within: 1min, losing: 5min, query: select 1, result: "1" }
  changes-delivered: { duplicates: 10, orphans: 0, pause: 30s }
  alert-fires: { alert: AgentDown, within: 30s }
  alerts-resolve: { within: 1min }
  false-alerts: { exactly: 0 }
