scenario: 'found by seed 31: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 31 in simulation: node2 and node3 committed
  writes at the same time, from 19.231 s to 45.112 s. Failed part: the agent of node3; it let its server
  accept writes without being the leader (under `cut`). The run has no log of it.'
environment:
  based-on: three-nodes-least-times
  nodes: 4
  replication: {maximum-lag-on-failover: 16KB}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {after: 219ms, maintenance: on}
- after: 2722ms
  cut: {between: leader, and: everything-else, by: silence}
- after: 80ms
  stop: {server: node1}
- {after: 6516ms, maintenance: off}
- {wait: 26s}
promises:
  leaders-at-once: {at-most: 1}
