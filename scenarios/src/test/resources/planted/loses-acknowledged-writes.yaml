scenario: 'found by seed 121: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 122 in simulation: 188 acknowledged writes
  are missing on node3, acknowledged from 10.112 s to 13.853 s by node1, the first 3758 ms before kill
  node1.'
environment: three-nodes-synchronous
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: leader, and: every-node, services: postgresql, by: silence}
  for: 4s
- {after: 3766ms, kill: leader, for: 3s}
- await: {writes: flowing}
  within: 15s
promises:
  acknowledged-writes-lost: {exactly: 0}
