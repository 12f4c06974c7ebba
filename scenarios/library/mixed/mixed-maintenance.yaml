scenario: primaries crash in maintenance mode under both agents
about: >-
  In maintenance mode both agents perform switchovers and restarts on request, and neither replaces
  a primary that has crashed. Both resume normal operation when the mode ends.
incident: https://github.com/patroni/patroni/pull/276
environment: three-nodes-mixed
needs: [reference-agent, patroni]
workload: { writes: 100/s, reads: 50/s }
steps:
  - maintenance: on
  # Refused if node3 is already the leader.
  - after: 3s
    switchover: { to: node3 }
    background: on
  - expect: { leader: node3 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  # Patroni refuses a restart until it has noticed its promotion, for which it polls once a second.
  - after: 3s
    restart-server: every-node
  - expect: { streaming: 2 }
    within: 20s
  - kill: { server: leader }
  - after: 4s
    expect: { writes: stopped }
    within: 2s
  - maintenance: off
  - expect: { writes: flowing }
    within: 20s
  - expect: { streaming: 2 }
    within: 30s
  - maintenance: on
  - after: 3s
    switchover: { to: node1 }
    background: on
  - expect: { leader: node1 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  - kill: { server: leader }
  - after: 4s
    expect: { writes: stopped }
    within: 2s
  - maintenance: off
promises:
  writes-out: { at-most: 20s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 30s }
