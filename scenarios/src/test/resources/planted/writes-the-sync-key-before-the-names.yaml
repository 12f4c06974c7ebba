scenario: 'found by seed 1484: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 1486 in simulation: 37 acknowledged writes
  are missing on node2, acknowledged from 22.634 s to 23.096 s by node1, the first 3338 ms before kill
  node1.'
environment: three-nodes-synchronous
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- after: 3199ms
  throttle: {between: synchronous-standby, and: every-node, services: postgresql, at-most: 10KB/s}
  for: 19572ms
- {after: 6540.669318ms, power-off: node1, for: 162ms}
- await: {leader: another-node}
  within: 6s
- {kill: leader, for: 13500ms}
- {wait: 8s}
promises:
  acknowledged-writes-lost: {exactly: 0}
