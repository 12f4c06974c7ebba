scenario: the guardian stops the server of a frozen agent
environment:
  based-on: three-nodes
  agent: { ttl: 10s, retry-timeout: 4s }
workload: { writes: 100/s, reads: 50/s }
settle: 2m
steps:
  - pause: { agent: leader }
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
  - after: 2s
    resume: the-paused
promises:
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 2m }
