scenario: 'found by seed 885: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 885 in simulation: No write was acknowledged
  for 31.74 s, from 29.979 s to 61.719 s, until node3 accepted writes; node2 was the leader before; the
  promise allows 30 s. The election phase took 26.218 s, longer than the settings explain (a replica may
  wait `loop_wait` (1 s) before it acts); see the logs. The detection phase took 5.24 s: the leader key
  expires `ttl` (5 s) after its last renewal.'
environment: three-nodes-failsafe
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: every-node, and: every-dcs-member, by: stall}
  for: 2500ms
- {after: 21139ms, power-off: leader, for: 30s}
- {wait: 50s}
promises:
  writes-out: {at-most: 30s}
