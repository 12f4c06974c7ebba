scenario: 'found by seed 4: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 4 in simulation: No write was acknowledged
  for 40.208 s, from 10.479 s to 50.686 s, until node1 accepted writes; node2 was the leader before; the
  promise allows 35 s. The promotion phase took 39.858 s.'
environment: {based-on: five-stores, archive: on}
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut-archive: {node: any-replica, by: stall}
  for: 50s
- switchover: {to: any-replica}
  background: true
- {wait: 40s}
promises:
  writes-out: {at-most: 35s}
