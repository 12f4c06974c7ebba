scenario: a case
environment: three-nodes
workload: { writes: 100/s }
steps:
  - power-off: proxy
promises:
  writes-out: { at-most: 5s }
