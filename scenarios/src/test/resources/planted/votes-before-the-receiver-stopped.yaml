scenario: 'found by seed 19: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 21 in simulation: The leader key passed
  from node1 to node2 at 14.426 s without being released or expiring, although node1 could still commit.'
environment: three-nodes-fast-failover
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- remember: {old: leader, voter: any-replica}
- pause: {replay: any-replica}
  for: 2s
- pause: {server: $old}
  for: 1550ms
- {wait: 11s}
promises:
  leaders-at-once: {at-most: 1}
