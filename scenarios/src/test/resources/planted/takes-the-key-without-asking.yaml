scenario: 'found by seed 7: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 7 in simulation: node2 and node3 committed
  writes at the same time, from 14.523 s to 15.688 s.'
environment: three-nodes-failsafe
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {from: every-dcs-member, to: leader, by: silence}
  for: 6500ms
- {wait: 13s}
promises:
  leaders-at-once: {at-most: 1}
