scenario: a replica of a dead primary is promoted by hand while the agents promote the other
about: >-
  Both have the same WAL, so both timelines get the same number and begin at the same position: not
  even their history files differ. The server that was promoted by hand, whose agent hangs
  meanwhile, follows the other one afterwards and streams without making progress. Found by
  `explore` in the reference agent, which now records which member wrote to which timeline, and
  reinitializes the replica.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - pause: { agent: any-replica }
    for: 12s
  - after: 500ms
    kill: leader
    for: 15s
  - promote-server: the-paused
  - wait: 75s
promises:
  every-node-streams-again: { within: 60s }
allow: split-brain
expected:
  patroni:
    breaks: [story, every-node-streams-again]
    because: >-
      Patroni 4.1.5 compares only the numbers of timelines, and the node stays out until it is
      reinitialized by hand.
