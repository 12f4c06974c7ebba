scenario: 'a voter with replay lag restarts: acknowledged-writes-lost broken'
about: Written for this mistake; with seed 1 in simulation the standby without the last commits wins.
environment: three-nodes-quorum
first-leader: node1
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
steps:
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 1min}
- after: 2s
  cut: {between: node2, and: node1, services: postgresql, by: silence}
- {after: 1s, power-off: node1}
- kill: {server: node3}
- await: {leader: another-node}
  within: 15s
- {wait: 5s}
- reconfigure: {postgresql.recovery_conf.recovery_min_apply_delay: 0}
promises:
  acknowledged-writes-lost: {exactly: 0}
