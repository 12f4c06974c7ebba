scenario: the loss of the store fires alerts, which resolve afterwards
about: Without the store the primary steps down, and the shipped rules must report both.
environment: three-nodes
alerts: { rules: rules.yml, interval: 1s }
workload: { writes: 50/s }
steps:
  - kill: every-dcs-member
promises:
  alert-fires: { alert: [NoPrimary, StoreUnreachable], within: 60s }
  alerts-resolve: { within: 60s }
