scenario: 'found by seed 191: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 194 in simulation: node2 was still not
  streaming on timeline 2 at 131.556 s, 120.044 s after the last fault was healed.'
environment: three-nodes
workload: {writes: 50/s, registers: 10/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {maintenance: on}
- failover: {to: any-replica}
  background: true
- {after: 1565.002028ms, kill: node2, for: 100ms}
promises:
  every-node-streams-again: {within: 100s}
