scenario: 'found by seed 313: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 313 in simulation: No write was acknowledged
  for 2.761 s, from 15.079 s to 17.840 s, until node2 accepted writes; the promise allows 500 ms. The
  election phase took 2.388 s, longer than the settings explain (a replica may wait `loop_wait` (1 s)
  before it acts); see the logs. The promotion phase took 305 ms.'
environment: three-nodes-failsafe
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: every-node, and: every-dcs-member, by: refusal}
  for: 6500ms
- {wait: 21s}
promises:
  writes-out: {at-most: 500ms}
