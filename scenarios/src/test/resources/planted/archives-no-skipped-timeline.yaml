scenario: 'found by seed 13: archive-complete broken'
about: 'Generated and shortened by `ordeal explore`; with seed 13 in simulation: The archive lacks 00000002.history.
  The evidence does not show which part failed.'
environment:
  based-on: three-nodes-synchronous
  archive: on
  nodes: 4
  agent:
    tags:
      node4: {clonefrom: true}
      node2: {nofailover: true}
    configuration:
      member_slots_ttl: 8s
      ignore_slots:
      - {name: node9, type: physical}
      failsafe_mode: true
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {after: 529.876031ms, power-off: leader}
- await: {leader: another-node}
  within: 15s
- {after: 0.689934ms, kill: leader}
- {wait: 10s}
- {wait: 35s}
promises:
  archive-complete: {}
