scenario: a planned switchover under load
environment:
  based-on: three-nodes
  agent: { ttl: 10s, retry-timeout: 4s }
workload: { writes: 100/s, reads: 50/s, registers: 40/s }
settle: 2m
steps:
  - after: 1s
    switchover: { to: any-replica }
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
promises:
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  replica-reads-never-go-back: {}
  acknowledged-writes-lost: { exactly: 0 }
  registers-linearizable: { limit: 2m }
  every-node-streams-again: { within: 2m }
  false-failovers: { at-most: 0 }
