# Alerting rules for a cluster under the reference agent or Patroni. They expect the agents' /metrics in the
# job `patroni`. The scenarios in this folder test them.
groups:
  - name: postgresql-high-availability
    rules:
      - alert: AgentDown
        expr: up{job="patroni"} == 0
        for: 10s
        labels: { severity: critical }
        annotations: { summary: "The agent on {{ $labels.instance }} does not answer." }
      - alert: NoPrimary
        expr: max by (scope) (patroni_primary + patroni_standby_leader) == 0
        for: 10s
        labels: { severity: critical }
        annotations: { summary: "The cluster {{ $labels.scope }} has no primary." }
      - alert: SeveralPrimaries
        expr: sum by (scope) (patroni_primary) > 1
        for: 10s
        labels: { severity: critical }
        annotations: { summary: "Several nodes of {{ $labels.scope }} report to be the primary." }
      - alert: ServerDown
        expr: patroni_postgres_running == 0
        for: 10s
        labels: { severity: critical }
        annotations: { summary: "PostgreSQL does not run on {{ $labels.instance }}." }
      - alert: ReplicaNotStreaming
        expr: patroni_replica == 1 and patroni_postgres_streaming == 0
        for: 30s
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.instance }} receives no WAL from the primary." }
      - alert: StoreUnreachable
        expr: timestamp(patroni_dcs_last_seen) - patroni_dcs_last_seen > 30
        labels: { severity: critical }
        annotations: { summary: "The agent on {{ $labels.instance }} does not reach the store." }
      - alert: LogicalSlotLost
        expr: patroni_lost_slots > 0
        labels: { severity: critical }
        annotations: { summary: "A permanent logical slot is lost on {{ $labels.instance }}." }
      - alert: FailoverPaused
        expr: max by (scope) (patroni_is_paused) == 1
        for: 1h
        labels: { severity: warning }
        annotations: { summary: "The cluster {{ $labels.scope }} has been in maintenance mode for an hour." }
