scenario: 'found by seed 794: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 796 in simulation: node1 and node2 committed
  writes at the same time, from 20.532 s to 20.765 s.'
environment: three-nodes
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- pause: {postmaster: leader}
  for: 11490ms
- switchover: {to: any-replica}
  background: true
- after: 583.884816ms
  stop: {agent: leader}
  for: 100ms
promises:
  leaders-at-once: {at-most: 1}
