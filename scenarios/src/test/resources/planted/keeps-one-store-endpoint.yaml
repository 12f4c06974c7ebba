scenario: 'found by seed 449: writes-out broken'
about: 'Generated and shortened by `ordeal explore`; with seed 449 in simulation: No write was acknowledged
  for 3.416 s, from 11.798 s to 15.214 s, until node2 accepted writes again; the promise allows 1 s.'
environment: three-nodes-check-timeline
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {kill: etcd1, for: 4427ms}
- {wait: 11s}
promises:
  writes-out: {at-most: 1s}
