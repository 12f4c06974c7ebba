scenario: 'found by seed 21: every-node-streams-again broken'
about: 'Generated and shortened by `ordeal explore`; with seed 22 in simulation: node1 was still not streaming
  on timeline 2 at 137.244 s, 120.104 s after the last fault was healed. node3 was still not streaming
  on timeline 2 at 137.244 s, 120.104 s after the last fault was healed. node4 was still not streaming
  on timeline 2 at 137.244 s, 120.104 s after the last fault was healed.'
environment:
  based-on: three-nodes
  nodes: 4
  agent:
    tags:
      node4: {replicatefrom: node1}
      node2: {replicatefrom: node2}
    configuration: {primary_start_timeout: 0}
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- after: 2185ms
  slow: {between: node3, and: everything-else, latency: 369ms, jitter: 139ms}
  for: 6122ms
- {revoke-lease: leader}
- cut: {between: leader, and: every-dcs-member, by: stall}
  for: 1s
promises:
  every-node-streams-again: {within: 100s}
