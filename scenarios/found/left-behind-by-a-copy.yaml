scenario: a replica needs WAL that its new leader, a recent copy, never had
about: >-
  One replica receives no WAL for a while. The other one is reinitialized meanwhile, so its WAL
  begins with that copy, and becomes the leader. It never had the WAL that the first one needs next,
  and the old leader is gone, so PostgreSQL requests it forever. Found by `soak` in the reference
  agent, which now reinitializes such a replica, unless there is an archive.
environment: three-nodes
workload: { writes: 100/s }
settle: 60s
steps:
  - cut: { between: any-replica, and: every-node, services: postgresql, by: stall }
    for: 75s
  - after: 1s
    reinitialize: another-replica
  - wait: 20s
  - power-off: leader
    for: 100s
  - expect: { leader: another-node }
    within: 40s
  - wait: 55s
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: [story, every-node-streams-again]
    because: >-
      A replica under Patroni 4.1.5 keeps requesting WAL that has been removed, until it is
      reinitialized by hand.
