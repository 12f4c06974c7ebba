scenario: 'found by seed 189: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 191 in simulation: 1 acknowledged writes
  are missing on node2, acknowledged from 12.289 s to 12.289 s by node1, the first 0 ms before kill node1.'
environment: three-nodes-quorum
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 8333ms}
- after: 1285ms
  cut: {between: any-replica, and: every-node, services: postgresql, by: silence}
  for: 5500ms
- {kill: leader, for: 6500ms}
- kill: {server: another-replica}
- await: {writes: flowing}
  within: 15s
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 0}
promises:
  acknowledged-writes-lost: {exactly: 0}
