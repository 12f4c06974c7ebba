scenario: 'found by seed 36: leader-changes broken'
about: 'Generated and shortened by `ordeal explore`; with seed 36 in simulation: The leader key passed
  from node2 to node3 between 15.105 s and 15.282 s.'
environment: three-nodes-failsafe
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {kill: every-dcs-member, for: 3890ms}
- {wait: 17s}
promises:
  leader-changes: {at-most: 0}
