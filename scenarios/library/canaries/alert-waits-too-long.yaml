scenario: an alert whose `for` is too long does not fire in time
about: The expression matches at once, but the rule waits for ten minutes.
environment: three-nodes
alerts: { rules: mistaken-rules.yml, interval: 3s }
workload: { writes: 50/s }
steps:
  - power-off: any-replica
promises:
  alert-fires: { alert: TooPatient, within: 12s }
expected:
  any: { breaks: alert-fires, because: The alert is still pending. }
