scenario: the server of the primary crashes on a full disk
about: >-
  PostgreSQL needs a new WAL segment to recover, so it cannot start. The last acknowledged writes
  that it had not sent to a replica are on that disk alone.
incident: https://github.com/patroni/patroni/issues/1732
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - fill-disk: leader
    for: 20s
  - kill: { server: leader }
  - wait: 20s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    may-break: [story, acknowledged-writes-lost, every-node-streams-again]
    because: >-
      Its server cannot recover, so Patroni releases the leader key immediately, and a replica is
      promoted without the WAL that was not sent. Where there was such a write, the old primary did
      not stream again within a minute after it had space.
