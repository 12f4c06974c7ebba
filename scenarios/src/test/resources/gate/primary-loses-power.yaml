scenario: the primary loses power
environment:
  based-on: three-nodes
  agent: { ttl: 10s, retry-timeout: 4s }
workload: { writes: 100/s, reads: 50/s }
settle: 2m
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
  - after: 1s
    start: the-powered-off
promises:
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 2m }
  false-failovers: { at-most: 0 }
