scenario: a case
environment: three-nodes
workload: { writes: 100/s }
steps:
  - wait: 1s
promises:
  writes-out: { at-most: 5s }
expected:
  patroni: { breaks: leader-changes, because: so it is }
