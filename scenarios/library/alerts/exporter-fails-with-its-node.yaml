scenario: postgres_exporter fails and returns with its node
about: >-
  The exporter runs on the node, as in production. A power loss therefore makes its target fail, and
  the alert resolves only if the exporter is started again with the machine.
environment: three-nodes
alerts: { rules: exporter-rules.yml, interval: 3s }
workload: { writes: 20/s }
steps:
  - power-off: any-replica
promises:
  alert-fires: { alert: ExporterDown, within: 30s }
  alerts-resolve: { within: 60s }
