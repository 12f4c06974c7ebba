scenario: the old primary returns before its successor has written a checkpoint
about: >-
  The disks of both replicas are slow, so the first checkpoint of the new leader takes a long time.
  The old primary is back before that; a rewind against the old control file would find nothing to
  do. It has to wait, and then to rejoin automatically.
incident: https://github.com/patroni/patroni/issues/3367
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - slow-disk: { node: every-replica, fsync: 100ms }
  - after: 1s
    kill: leader
  - expect: { leader: another-node }
    within: 40s
  - after: 1s
    start: the-killed
  - expect: { streaming: 2 }
    within: 60s
  - expect: { writes: flowing }
    within: 10s
  - heal: everything # the slow disks cannot carry the load
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
  false-failovers: { at-most: 0 }
