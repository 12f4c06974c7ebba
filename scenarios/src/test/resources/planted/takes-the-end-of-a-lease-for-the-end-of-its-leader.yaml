scenario: 'found by seed 223: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 223 in simulation: node2 and node3 committed
  writes at the same time, from 11.082 s to 11.275 s.'
environment: three-nodes
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 7125ms}
- {after: 883ms, fill-disk: leader, for: 4500ms}
- {after: 1250ms, revoke-lease: leader}
promises:
  leaders-at-once: {at-most: 1}
