# Each of these rules has a common mistake; see alert-has-a-wrong-metric.yaml and alert-waits-too-long.yaml.
groups:
  - name: mistakes
    rules:
      - { alert: Misspelt, expr: pg_is_up == 0 }
      - { alert: TooPatient, expr: 'up{job="patroni"} == 0', for: 10m }
      - { alert: AlwaysOn, expr: pg_replication_is_replica == 0 }
