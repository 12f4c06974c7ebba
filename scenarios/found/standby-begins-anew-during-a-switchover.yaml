scenario: the synchronous standby loses its power during a switchover to it
about: >-
  A leader whose disk is full switches over, and its synchronous standby is gone before it has the
  last WAL record. The standby's agent comes back without knowing which node was the leader. The old
  leader left the key to the standby, and the standby left it to the member that was ahead.
environment: three-nodes-synchronous
workload: { writes: 50/s }
steps:
  - restart-server: leader
    background: true
  - fill-disk: leader
    for: 2s
  - after: 2050ms
    power-off: synchronous-standby
    for: 2s
  - wait: 5s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
