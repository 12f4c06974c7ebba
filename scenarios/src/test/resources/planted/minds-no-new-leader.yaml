scenario: 'found by seed 9: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 10 in simulation: node1 was still not streaming
  on timeline 2 at 136.175 s, 120.108 s after the last fault was healed. node2 was still not streaming
  on timeline 2 at 136.175 s, 120.108 s after the last fault was healed.'
environment: three-nodes
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: node1, and: everything-else, by: silence}
  for: 5500ms
- {wait: 7s}
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 0}
promises:
  every-node-streams-again: {within: 100s}
