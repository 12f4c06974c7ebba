scenario: 'found by seed 10: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 14 in simulation: node2 was still not streaming
  on timeline 2 at 160.312 s, 144.888 s after the last fault was healed.'
environment: three-nodes
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: leader, and: every-node, services: postgresql, by: silence}
  for: 6500ms
- {after: 2368ms, power-off: leader, for: 3500ms}
- {wait: 29s}
promises:
  every-node-streams-again: {within: 100s}
