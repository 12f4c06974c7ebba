scenario: 'found by seed 160: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 247 in simulation: node1 and node2 committed
  writes at the same time, from 18.179 s to 18.225 s.'
environment:
  based-on: three-nodes
  store: {kind: consul}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- disturb-calls: {node: every-node, share: 10%}
- {after: 7730ms, revoke-lease: leader}
promises:
  leaders-at-once: {at-most: 1}
