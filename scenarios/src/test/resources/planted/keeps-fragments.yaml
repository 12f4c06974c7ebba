scenario: 'found by seed 39: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 39 in simulation: node3 was still not streaming
  on timeline 4 at 140.347 s, 120.049 s after the last fault was healed.'
environment: three-nodes-least-times
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 10831ms}
- after: 1223ms
  pause: {postmaster: node3}
  for: 6715ms
- after: 291ms
  pause: {postmaster: leader}
  for: 322ms
- {after: 3577ms, kill: leader, for: 277ms}
- {after: 55ms, revoke-lease: leader}
- {after: 1446.886369ms, power-off: node1, for: 424ms}
- kill: {agent: leader}
  for: 15349ms
- after: 3127ms
  reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 0}
promises:
  every-node-streams-again: {within: 100s}
