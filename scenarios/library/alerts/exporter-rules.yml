# Rules for postgres_exporter on each node. `pg_up == 0` alone misses a lost machine, whose exporter is gone too.
groups:
  - name: postgresql
    rules:
      - { alert: PostgresqlDown, expr: pg_up == 0, for: 6s }
      - { alert: ExporterDown, expr: 'up{job="postgres"} == 0', for: 6s }
