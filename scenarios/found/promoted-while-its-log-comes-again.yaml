scenario: a replica is promoted while it fetches the WAL segment of the last promotion again
about: >-
  A replica that follows a new timeline fetches that timeline's first segment from its beginning,
  though it has replayed nearly all of it from the same segment of the old timeline. Here the
  segment arrives slowly, and the two nodes that have it lose their power. As long as it ends before
  the fork, a promotion ends with PANIC (invalid magic number in WAL segment), and afterwards the
  server cannot start as a replica either. The reference agent removes such a segment before it
  promotes or starts the server, once no WAL receiver writes to it; the old segment has each of its
  bytes. Found in containers, when a new primary died a moment after a switchover.
environment: three-nodes
workload: { writes: 200/s }
settle: 60s
steps:
  - throttle: { between: every-replica, and: every-replica, services: postgresql, at-most: 4MB/s }
  - after: 300ms
    switchover: { to: any-replica }
  - after: 5s
    power-off: [leader, first-leader]
    for: 40s
  - wait: 41s
promises:
  leaders-at-once: { at-most: 1 }
expected:
  patroni:
    breaks: story
    because: >-
      Patroni promotes the replica all the same and keeps the key while its server crashes and
      cannot be started, so there is no leader even when the other nodes are back.
