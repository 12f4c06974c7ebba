scenario: 'found by seed 117: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 117 in simulation: node2 and node3 committed
  writes at the same time, from 19.678 s to 19.904 s. The leader key passed from node2 to node3 at 18.373
  s without being released or expiring, although node2 could still commit.'
environment: three-nodes-fast-failover
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- remember: {old: leader, voter: any-replica, late: any-replica}
- cut: {between: $old, and: every-dcs-member, services: dcs, by: silence}
  for: 1700ms
- cut: {between: $old, and: every-node, services: postgresql, by: refusal}
  for: 2653ms
- after: 955ms
  kill: {server: $voter}
- after: 434ms
  cut: {between: $voter, and: every-dcs-member, services: dcs, by: silence}
  for: 1936ms
- {wait: 8s}
promises:
  leaders-at-once: {at-most: 1}
