scenario: the primary serves open sessions and takes no new ones
about: >-
  The postmaster freezes, but its child processes keep running. Connected clients notice nothing,
  and new connections hang, so the node must be replaced although its server answers queries.
incident: https://github.com/patroni/patroni/issues/1371
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - pause: { postmaster: leader }
  - after: 5s
    expect: { writes: flowing }
    within: 2s
  - expect: { leader: another-node }
    within: 40s
  - after: 2s
    resume: the-paused
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: story
    because: >-
      Patroni checks its server through an open session, which still works, so the node stays
      leader.
