scenario: primaries fail in synchronous and in quorum mode under both agents
about: >-
  A crashed primary is replaced at once. The agent that takes over has to read from the key `sync`
  which standbys have every acknowledged write, whichever agent has written it. With node2 away the
  two agents can only replace each other.
incident: https://github.com/patroni/patroni/pull/2668
environment:
  based-on: three-nodes-mixed
  replication: { mode: synchronous }
  agent: { configuration: { primary_start_timeout: 0 } }
needs: [synchronous-mode, reference-agent, patroni]
workload: { writes: 100/s, reads: 50/s }
steps:
  - stop: node2
  - expect: { leader: [node1, node3] }
    within: 20s
  - expect: { streaming: 1 }
    within: 20s
  # Until the standby is listed in the key `sync`; Patroni needs up to two cycles and 2 s more.
  - after: 6s
    kill: { server: leader }
  - expect: { leader: another-node }
    within: 20s
  - expect: { streaming: 1 }
    within: 20s
  - after: 6s
    kill: { server: leader }
  - expect: { leader: another-node }
    within: 20s
  - start: node2
  - expect: { streaming: 2 }
    within: 30s
  - reconfigure: { synchronous_mode: quorum }
  # A crashed server may be back, and lead again, before Patroni has published the position that
  # confirms its vote. Either leader must have every write.
  - after: 6s
    kill: { server: leader }
  - after: 3s
    expect: { streaming: 2 }
    within: 30s
  # With the whole node stopped, another one must take over.
  - after: 6s
    stop: leader
  - expect: { leader: another-node }
    within: 20s
  - start: the-stopped
  - expect: { streaming: 2 }
    within: 30s
  - after: 6s
    stop: leader
  - expect: { leader: another-node }
    within: 20s
  - expect: { writes: flowing }
    within: 30s
promises:
  # A server under Patroni may wait for more WAL for 5 s before it is promoted: PostgreSQL's own
  # wal_retrieve_retry_interval.
  writes-out: { at-most: 15s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 30s }
