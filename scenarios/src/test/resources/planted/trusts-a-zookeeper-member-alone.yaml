scenario: 'found by seed 191: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 191 in simulation: node2 was still not
  streaming on timeline 2 at 149.011 s, 120.068 s after the last fault was healed. node3 was still not
  streaming on timeline 2 at 149.011 s, 120.068 s after the last fault was healed.'
environment:
  based-on: three-nodes-quorum
  store: {kind: zookeeper}
  replication: {standbys: 2}
workload: {writes: 50/s, reads: 20/s, registers: 10/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {maintenance: on}
- after: 3944ms
  cut: {between: leader, and: everything-else, by: silence}
  for: 2864ms
- after: 3613ms
  failover: {to: any-replica}
  background: true
- {after: 1720.147379ms, kill: node2, for: 140ms}
- {promote-server: any-replica}
- {wait: 8s}
promises:
  every-node-streams-again: {within: 100s}
