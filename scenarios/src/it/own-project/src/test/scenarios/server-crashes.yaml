scenario: the server of the primary crashes
environment:
  based-on: three-nodes
  agent: { ttl: 30s, retry-timeout: 10s }
workload: { writes: 100/s }
steps:
  - kill: { server: leader }
  - expect: { writes: flowing }
    within: 2m
promises:
  writes-out: { at-most: 2m }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
