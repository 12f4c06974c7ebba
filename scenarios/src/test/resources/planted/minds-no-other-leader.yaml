scenario: 'found by seed 37: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 37 in simulation: node1 was still not streaming
  on timeline 1 at 129.470 s, 120.048 s after the last fault was healed.'
environment: three-nodes
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {promote-server: any-replica}
promises:
  every-node-streams-again: {within: 100s}
