scenario: 'found by seed 737: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 737 in simulation: node1 and node2 committed
  writes at the same time, from 28.350 s to 29.399 s. The leader key passed from node1 to node2 at 27.946
  s without being released or expiring, although node1 could still commit.'
environment: three-nodes-fast-failover
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: leader, and: every-node, services: postgresql, by: refusal}
  for: 2030ms
- after: 2121ms
  pause: {checkpointer: node1}
  for: 11500ms
- after: 9082ms
  cut: {between: leader, and: every-node, services: postgresql, by: silence}
  for: 5s
- cut: {between: leader, and: every-dcs-member, services: dcs, by: refusal}
  for: 9500ms
- {wait: 10s}
promises:
  leaders-at-once: {at-most: 1}
