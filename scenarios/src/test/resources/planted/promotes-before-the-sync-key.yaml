scenario: 'found by seed 2187: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 2189 in simulation: 10 acknowledged writes
  are missing on node2, acknowledged from 15.314 s to 15.469 s by node3, the first 160 ms before power-off
  node3.'
environment: three-nodes-quorum
workload: {writes: 50/s, registers: 10/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {power-off: leader, for: 6081ms}
- await: {leader: another-node}
  within: 6s
- {after: 401.707201ms, power-off: node3, for: 4995ms}
- {wait: 13s}
promises:
  acknowledged-writes-lost: {exactly: 0}
