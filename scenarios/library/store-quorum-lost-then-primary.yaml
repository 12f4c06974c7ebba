scenario: etcd loses its quorum, then the primary loses power
about: >-
  Nothing may be promoted without a quorum; once it is back, the failover must be fast. A new leader
  of etcd resets every lease to its full TTL.
incident: https://github.com/patroni/patroni/issues/2191
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: dcs-majority
  # Without a quorum the holder of the leader key cannot be read.
  - after: 1s
    power-off: first-leader
  # By now the lease has expired on every clock.
  - after: 6s
    expect: { writes: stopped }
    within: 2s
  - start: the-killed
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 50s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
  leader-changes: { at-most: 1 }
