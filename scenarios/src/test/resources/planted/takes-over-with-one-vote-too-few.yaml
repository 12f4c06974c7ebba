scenario: 'found by seed 5: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 5 in simulation: 18 acknowledged writes
  are missing on node2, acknowledged from 14.859 s to 15.852 s by node1.'
environment: three-nodes-fast-failover
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- remember: {old: leader, voter: any-replica}
- cut: {between: $old, and: $voter, services: postgresql, by: stall}
  for: 800ms
- cut: {between: $old, and: every-dcs-member, services: dcs, by: silence}
  for: 900ms
- slow: {between: node3, and: everything-else, latency: 294ms, jitter: 229ms}
  for: 2500ms
- {wait: 15s}
promises:
  acknowledged-writes-lost: {exactly: 0}
