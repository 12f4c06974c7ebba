scenario: 'found by seed 9: starts broken'
about: 'Generated and shortened by `ordeal explore`; with seed 9 in simulation: ''run/main'' failed: dev.ordeal.environment.EnvironmentFailed:
  timed out waiting for the cluster to become healthy: only 0 of 1 synchronous standbys are active (running
  task: ''run/main'', virtual time 120.008569 s, seed 9)'
environment: three-nodes-synchronous
workload: {writes: 50/s, registers: 10/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {wait: 50s}
promises:
  leaders-at-once: {at-most: 1}
  writes-misrouted: {at-most: 0}
  old-sessions-closed: {within: 10s}
  acknowledged-writes-lost: {exactly: 0}
  registers-linearizable: {limit: 10s, unacknowledged-reads: ignored}
  every-node-streams-again: {within: 100s}
  writes-out: {at-most: 30s, after-leading: 2s}
