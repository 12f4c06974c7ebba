scenario: 'found by seed 14: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 24 in simulation: 1 writes that were reported
  as failed are present on node3; the first is row 35 of writer w3, refused at 9.865 s.'
environment: three-nodes-quorum
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- switchover: {to: any-replica}
  background: true
promises:
  acknowledged-writes-lost: {exactly: 0}
