scenario: 'found by seed 20: writes-misrouted broken'
about: 'Generated and shortened by `ordeal explore`; with seed 22 in simulation: node3 served 3 writes
  while it did not hold the leader key, from 15.044 s to 15.086 s.'
environment: three-nodes-check-timeline
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- after: 94.124253ms
  switchover: {}
  background: true
- after: 5672.138677ms
  cut: {between: node3, and: etcd1, by: silence}
  for: 7s
- {wait: 10s}
promises:
  writes-misrouted: {at-most: 0}
