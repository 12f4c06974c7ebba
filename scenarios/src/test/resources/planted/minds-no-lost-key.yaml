scenario: 'found by seed 115: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 117 in simulation: No write was acknowledged
  for 2.984 s, from 14.034 s to 17.018 s, until node2 accepted writes; the promise allows 500 ms. The
  election phase took 2.747 s, longer than the settings explain (a replica may wait `loop_wait` (1 s)
  before it acts); see the logs. The promotion phase took 159 ms.'
environment: three-nodes-failsafe
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: every-node, and: every-dcs-member, by: silence}
  for: 4575ms
- {wait: 10s}
promises:
  writes-out: {at-most: 500ms}
