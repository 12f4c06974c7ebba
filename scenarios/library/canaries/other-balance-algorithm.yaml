scenario: "canary: round robin where least connections is promised"
about: The replica that returns gets only its turn, although the others have far more sessions.
environment: three-nodes
workload: { writes: 20/s, reads: 400/s, readers: 36 }
warm-up: 6s
steps:
  - kill: any-replica
  - after: 6s
    start: the-killed
  - expect: { streaming: 2 }
    within: 40s
  - wait: 6s
promises:
  reads-distributed: { by: least-connections }
expected:
  any:
    breaks: reads-distributed
    because: The proxy is configured for round robin.
