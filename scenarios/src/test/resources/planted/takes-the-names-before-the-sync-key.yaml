scenario: 'found by seed 1518: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 1520 in simulation: 37 acknowledged writes
  are missing on node2, acknowledged from 10.514 s to 10.934 s by node1, the first 438 ms before power-off
  node1.'
environment: three-nodes-synchronous
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: node1, and: every-node, services: postgresql, by: refusal}
  for: 1500ms
- {after: 825ms, power-off: leader, for: 6500ms}
- await: {leader: another-node}
  within: 6s
promises:
  acknowledged-writes-lost: {exactly: 0}
