scenario: the primary freezes, is replaced, and wakes up within its lease
about: >-
  It still runs as a primary when it wakes up, but no standby confirms its commits.
environment: three-nodes-fast-failover
needs: [synchronous-mode, fast-failover]
workload: { writes: 200/s, registers: 50/s, beside-nodes: on }
steps:
  - pause: leader
  - expect: { leader: another-node }
    within: 45s
  - expect: { writes: flowing }
    within: 10s
  - after: 1s
    resume: the-paused
promises:
  writes-out: { at-most: 3s }
  registers-linearizable: { unacknowledged-reads: ignored }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
