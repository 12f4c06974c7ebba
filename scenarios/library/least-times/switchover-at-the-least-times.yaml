scenario: a switchover under load, at the least times
about: >-
  The leader changes without losing a write: first a checkpoint, then sessions are terminated, and
  the leader key is released as soon as the candidate has the last WAL record.
incident: https://github.com/patroni/patroni/issues/520
environment: three-nodes-least-times
workload: { writes: 100/s, reads: 50/s }
steps:
  - after: 1s
    switchover: { to: any-replica }
  - expect: { leader: another-node }
    within: 20s
promises:
  writes-out: { at-most: 6s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
