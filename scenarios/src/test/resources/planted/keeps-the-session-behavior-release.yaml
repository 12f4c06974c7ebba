scenario: 'found by seed 9: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 9 in simulation: No write was acknowledged
  for 32.461 s, from 11.557 s to 44.018 s, until node1 accepted writes again; the promise allows 30 s.'
environment:
  based-on: three-nodes-synchronous
  store: {kind: consul}
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {kill: leader, for: 30s}
- {wait: 50s}
promises:
  writes-out: {at-most: 30s, after-leading: 2s}
