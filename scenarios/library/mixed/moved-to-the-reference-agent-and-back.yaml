scenario: a cluster moves from Patroni to the reference agent, and back
about: >-
  Node by node, the leader's last, while clients write: each server restarts once under its new
  agent, on the data that it has. The only interruption is the switchover in each direction.
incident: https://github.com/patroni/patroni/issues/974
environment:
  based-on: three-nodes
  agent: { kind: patroni }
workload: { writes: 100/s, reads: 50/s }
steps:
  - replace-agent: { on: every-replica, by: reference }
  - expect: { streaming: 2 }
    within: 30s
  - switchover: {}
  - expect: { leader: another-node }
    within: 30s
  - expect: { streaming: 2 }
    within: 30s
  - replace-agent: { on: first-leader, by: reference }
  - expect: { streaming: 2 }
    within: 30s
  - wait: 5s
  - replace-agent: { on: every-replica, by: patroni }
  - expect: { streaming: 2 }
    within: 30s
  - switchover: { to: first-leader }
  - expect: { leader: first-leader }
    within: 30s
  - expect: { streaming: 2 }
    within: 30s
  - replace-agent: { on: every-replica, by: patroni }
promises:
  writes-out: { at-most: 3s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 2 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 0 }
  every-node-streams-again: { within: 30s }
