scenario: Patroni leads a mixed cluster without the store
about: >-
  The leader loses the store for longer than its lease, while the other members still reach it and
  see the leader key expire. In failsafe mode the leader contacts them and remains primary, and they
  do not acquire the key, whichever agent they run.
incident: https://github.com/patroni/patroni/issues/3552
environment:
  based-on: three-nodes-mixed
  agent: { configuration: { failsafe_mode: true } }
needs: [failsafe-mode, reference-agent, patroni]
first-leader: node3
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: node3, and: every-dcs-member, by: refusal }
    after: 3s
  - wait: 24s
  - heal: the-cut
  - expect: { leader: node3 }
    within: 20s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 30s }
