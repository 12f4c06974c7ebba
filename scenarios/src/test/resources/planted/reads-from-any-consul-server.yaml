scenario: 'found by seed 24: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 24 in simulation: node1 and node2 committed
  writes at the same time, from 23.601 s to 24.736 s.'
environment:
  based-on: three-nodes-synchronous
  store: {kind: consul}
workload: {writes: 50/s, reads: 20/s, registers: 10/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {after: 3180ms, reinitialize: any-replica, background: true}
- after: 10.993523ms
  disturb-calls: {node: node2, share: 50%}
  for: 5137ms
- after: 252ms
  switchover: {to: any-replica}
  background: true
- after: 0.706619ms
  slow-disk: {node: synchronous-standby, fsync: 416ms}
  for: 13873ms
- {after: 232.486591ms, wait: 5s}
promises:
  leaders-at-once: {at-most: 1}
