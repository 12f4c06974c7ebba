scenario: the best node is on a timeline whose successor was claimed but never begun
about: >-
  One node is promoted while its agent is paused. The next leader claims a later timeline and fails
  before its promotion. The first node has all WAL, but got no vote from the standby on the older
  timeline, because its own was neither the newest claim nor in the history. Found by `explore` in
  the reference agent.
environment:
  based-on: three-nodes-quorum
  archive: on
  agent:
    configuration:
      postgresql: {remove_data_directory_on_rewind_failure: true}
      member_slots_ttl: 0
      failsafe_mode: true
    tags:
      node3: {nofailover: true, sync_priority: 2}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {after: 159ms, fill-disk: node2, for: 5343ms}
- after: 1579.773224ms
  pause: {agent: node1}
  for: 5309ms
- after: 8.543992ms
  cut: {between: node1, and: every-node, services: postgresql, by: refusal}
  for: 1350ms
- after: 5182.682784ms
  pause: {server: leader}
  for: 483ms
- after: 638ms
  cut: {between: leader, and: every-dcs-member, services: dcs, by: refusal}
- disturb-calls: {node: leader, share: 100%, only: starts}
- after: 0.119419ms
  kill: {server: leader}
- {wait: 35s}
promises:
  leaders-at-once: {at-most: 1}
  acknowledged-writes-lost: {exactly: 0}
  every-node-streams-again: {within: 100s}
  leader-when-possible: {within: 25s}
  archive-complete: {}
