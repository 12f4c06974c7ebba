scenario: a leader without the store goes on while members under both agents agree
about: >-
  The leader loses the store for longer than its lease, while the other members still reach it and
  see the leader key expire. In failsafe mode the leader contacts them and remains primary, and they
  do not acquire the key, whichever agent runs on each side.
incident: https://github.com/patroni/patroni/issues/3552
environment:
  based-on: three-nodes-mixed
  agent: { configuration: { failsafe_mode: true } }
needs: [failsafe-mode, reference-agent, patroni]
workload: { writes: 100/s, reads: 50/s }
steps:
  # Refused if node3 is already the leader.
  - switchover: { to: node3 }
    background: on
  - expect: { leader: node3 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  - cut: { between: node3, and: every-dcs-member, by: refusal }
    after: 3s
  - wait: 24s
  - heal: the-cut
  - expect: { leader: node3 }
    within: 20s
  - after: 2s
    switchover: { to: node1 }
  - expect: { leader: node1 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  - cut: { between: node1, and: every-dcs-member, by: refusal }
    after: 3s
  - wait: 24s
  - heal: the-cut
  - expect: { leader: node1 }
    within: 20s
promises:
  # The switchover from Patroni takes 4 to 7 s: its successor waits until it has restarted as a replica.
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 2 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 30s }
