scenario: a replica whose agent hangs is promoted by hand just before a switchover
about: >-
  The new leader's timeline gets the number that the other server has taken, since no agent has
  reported that one yet. Neither pg_rewind nor streaming can tell the two apart: the server that was
  promoted by hand streams without making progress, and in quorum mode every commit waits for it.
  Found by `explore` in the reference agent, which now compares where a timeline began, and
  reinitializes the replica.
environment: three-nodes-quorum
workload: { writes: 50/s }
steps:
  - pause: { agent: any-replica }
    for: 6s
  - after: 500ms
    promote-server: the-paused
  - after: 500ms
    switchover: { to: another-replica }
  - wait: 75s
promises:
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: [story, every-node-streams-again]
    because: >-
      Patroni 4.1.5 compares only the numbers of timelines, and the node stays out until it is
      reinitialized by hand.
