scenario: an alert with a wrong metric never fires
about: Prometheus accepts the name of a metric that does not exist. Another rule fires on every primary.
environment: three-nodes
alerts: { rules: mistaken-rules.yml, interval: 3s }
workload: { writes: 50/s }
steps:
  - after: 4s
    power-off: any-replica
promises:
  alert-fires: { alert: Misspelt, within: 5s }
  false-alerts: { exactly: 0 }
expected:
  any: { breaks: [alert-fires, false-alerts], because: "The metric is named pg_up, and every primary is no replica." }
