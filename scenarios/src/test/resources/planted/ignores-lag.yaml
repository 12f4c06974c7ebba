scenario: 'found by seed 316: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 316 in simulation: No write was acknowledged
  for 32.099 s, from 9.507 s to 41.606 s, until node2 accepted writes again; the promise allows 30 s.
  The election phase took 27.176 s, longer than the settings explain (a replica may wait `loop_wait` (1
  s) before it acts); see the logs. The detection phase took 4.51 s: the leader key expires `ttl` (5 s)
  after its last renewal.'
environment: three-nodes-quorum
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {kill: leader, for: 30s}
- {wait: 50s}
promises:
  writes-out: {at-most: 30s, after-leading: 2s}
