scenario: 'found by seed 2: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 2 in simulation: node3 was still not streaming
  on timeline 2 at 130.453 s, 120.129 s after the last fault was healed.'
environment: three-nodes
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- switchover: {to: any-replica}
  background: true
promises:
  every-node-streams-again: {within: 100s}
