scenario: 'found by seed 12: starts broken'
about: 'Generated and shortened by `ordeal explore`; with seed 12 in simulation: ''run/main'' failed:
  dev.ordeal.environment.EnvironmentFailed: timed out waiting for the cluster to become healthy: node2
  holds the leader key, but is not a primary; node1 is not streaming from the leader; node3 is not streaming
  from the leader; proxy routes writes to [] and reads to [node1, node3] (running task: ''run/main'',
  virtual time 120.004599 s, seed 12)'
environment:
  based-on: three-nodes-least-times
  store: {kind: zookeeper}
workload: {writes: 50/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {wait: 20s}
promises:
  leaders-at-once: {at-most: 1}
  writes-misrouted: {at-most: 0}
  old-sessions-closed: {within: 10s}
  every-node-streams-again: {within: 100s}
