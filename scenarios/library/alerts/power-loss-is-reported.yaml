scenario: the loss of the primary fires an alert, which resolves afterwards
about: >-
  Prometheus evaluates the shipped rules. None may fire on the healthy cluster, one must fire soon
  after the power loss, and all must resolve when the node is back.
environment: three-nodes
alerts: { rules: rules.yml, interval: 1s }
workload: { writes: 50/s }
steps:
  - after: 12s
    power-off: leader
  - expect: { writes: flowing }
    within: 60s
promises:
  false-alerts: { exactly: 0 }
  alert-fires: { alert: AgentDown, within: 20s }
  alerts-resolve: { within: 60s }
