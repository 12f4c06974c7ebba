# The words of scenarios for a cluster on hosts.
scenario: alerts of a running cluster
environment: every-word-existing
alerts: { prometheus: https://prometheus.example, matching: { scope: shop } }
workload: { writes: 10/s }
steps:
  - switchover: {}
promises:
  backup-restores: {}
