scenario: 'found by seed 337: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 337 in simulation: node1 and node3 committed
  writes at the same time, from 9.491 s to 9.550 s.'
environment:
  based-on: three-nodes
  store: {kind: zookeeper}
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- slow: {between: leader, and: everything-else, latency: 210ms, jitter: 67ms}
  for: 600ms
- {revoke-lease: leader}
- await: {leader: another-node}
  within: 700ms
promises:
  leaders-at-once: {at-most: 1}
