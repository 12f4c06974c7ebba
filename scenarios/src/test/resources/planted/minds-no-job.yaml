scenario: 'found by seed 2: starts broken'
about: 'Generated and shortened by `ordeal explore`; with seed 2 in simulation: ''run/main'' failed: dev.ordeal.environment.EnvironmentFailed:
  timed out waiting for the cluster to become healthy: no node holds the leader key (running task: ''run/main'',
  virtual time 120.012231 s, seed 2)'
environment: three-nodes
workload: {writes: 50/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {wait: 14s}
promises:
  leaders-at-once: {at-most: 1}
  writes-misrouted: {at-most: 0}
  old-sessions-closed: {within: 10s}
  every-node-streams-again: {within: 100s}
