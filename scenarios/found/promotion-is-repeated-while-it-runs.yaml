scenario: a promotion is repeated while PostgreSQL still carries out the first request
about: >-
  The agent loses sight of a promotion that a slow archive delays, and tries again with a later
  timeline. PostgreSQL completed the first promotion, so the archive ended with a placeholder, and no
  restore to the latest timeline could start. Found by `explore` in the reference agent, with seed
  7006640.
environment:
  based-on: three-nodes-least-times
  archive: on
  agent:
    configuration: {failsafe_mode: true}
  replication: {maximum-lag-on-failover: 16KB}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- disturb-calls: {node: every-node, share: 10%}
- after: 2009ms
  disturb-calls: {node: leader, share: 50%}
  for: 1921ms
- after: 967ms
  cut: {between: leader, and: etcd1, by: refusal}
  for: 10837ms
- await: {leader: another-node}
  within: 12s
- {after: 5ms, stop: leader, for: 5941ms}
- after: 2721ms
  disturb-calls: {node: leader, share: 50%}
  for: 11276ms
- await: {leader: another-node}
  within: 12s
- after: 778ms
  slow-archive: {node: node2, latency: 1762ms}
  for: 17547ms
- after: 1556ms
  cut: {between: node1, and: etcd1, by: stall}
  for: 543ms
- after: 232ms
  reset: {between: clients, and: proxy, services: proxy}
- {after: 2798ms, revoke-lease: node3}
- {wait: 13s}
promises:
  leaders-at-once: {at-most: 1}
  every-node-streams-again: {within: 100s}
  leader-when-possible: {within: 16s}
  archive-complete: {}
allow: [lost-writes]
