scenario: 'found by seed 39: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 39 in simulation: node1 and node3 committed
  writes at the same time, from 12.328 s to 12.654 s.'
environment: three-nodes-least-times
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- kill: {agent: leader}
  for: 1700ms
- after: 3127ms
  slow-disk: {node: leader, fsync: 51ms}
  for: 100ms
promises:
  leaders-at-once: {at-most: 1}
