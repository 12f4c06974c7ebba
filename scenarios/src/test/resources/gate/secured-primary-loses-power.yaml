scenario: the primary of a secured environment loses power
environment:
  based-on: three-nodes
  agent: { ttl: 10s, retry-timeout: 4s }
  security: on
  proxy: { threads: 2, isolation: on, postgresql-only: on, connections-per-client: 60 }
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
  unauthorized-clients-refused: {}
  proxy-isolated: {}
  traffic-filtered: { connections-per-client: 60 }
  every-node-streams-again: { within: 2m }
