scenario: 'found by seed 117: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 117 in simulation, two nodes commit at once.
  The voter''s server is killed just after its vote, so that time must follow the timing of the agent.'
environment: three-nodes-fast-failover
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- remember: {old: leader, voter: any-replica, late: any-replica}
- cut: {between: $old, and: every-dcs-member, services: dcs, by: silence}
  for: 1700ms
- cut: {between: $old, and: every-node, services: postgresql, by: refusal}
  for: 2653ms
- after: 800ms
  kill: {server: $voter}
- after: 434ms
  cut: {between: $voter, and: every-dcs-member, services: dcs, by: silence}
  for: 1936ms
- {wait: 8s}
promises:
  leaders-at-once: {at-most: 1}
