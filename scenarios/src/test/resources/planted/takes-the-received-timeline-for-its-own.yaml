scenario: 'found by seed 12: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 13 in simulation: node1 was still not streaming
  on timeline 4 at 157.934 s, 132.035 s after the last fault was healed.'
environment: {based-on: three-nodes-least-times, archive: on}
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: leader, and: every-node, services: postgresql, by: silence}
  for: 6s
- {after: 1882ms, kill: leader, for: 15701ms}
- await: {leader: another-node}
  within: 6s
- {after: 2744ms, kill: leader, for: 10367ms}
- await: {leader: another-node}
  within: 6s
- {kill: leader, for: 6s}
- {wait: 20s}
promises:
  every-node-streams-again: {within: 100s}
