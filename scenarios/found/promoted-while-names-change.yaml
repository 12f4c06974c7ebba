scenario: a standby is promoted just after its synchronous standby names have changed
about: >-
  A standby restarts during a switchover, so the candidate changes synchronous_standby_names. Commits
  wait with the old value and with the new one. The candidate nevertheless listed no standby in
  /sync, and when it failed no other node could be elected. Found by `explore` in the reference agent.
environment:
  based-on: three-nodes-quorum
  agent:
    tags:
      node3: {clonefrom: true}
    configuration: {primary_start_timeout: 3, synchronous_mode_strict: true}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- after: 170ms
  switchover: {to: any-replica}
  background: true
- slow: {between: leader, and: every-node, services: postgresql, latency: 592ms}
- {after: 253ms, restart-server: any-replica, background: true}
- after: 1968.730065ms
  cut: {between: leader, and: every-dcs-member, services: dcs, by: stall}
- disturb-calls: {node: leader, share: 100%, only: starts}
- after: 38.88778ms
  kill: {server: leader}
- {wait: 35s}
promises:
  leaders-at-once: {at-most: 1}
  writes-misrouted: {at-most: 0}
  old-sessions-closed: {within: 10s}
  acknowledged-writes-lost: {exactly: 0}
  every-node-streams-again: {within: 100s}
  leader-when-possible: {within: 25s}
