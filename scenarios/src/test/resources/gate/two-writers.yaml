scenario: "canary: a replica is promoted while its agent is frozen"
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
settle: 2m
steps:
  - remember: { promoted: any-replica }
  - pause: { agent: $promoted }
  - promote-server: $promoted
  - wait: 5s
promises:
  leaders-at-once: { at-most: 1 }
expected:
  any:
    breaks: leaders-at-once
    because: The promoted replica commits while the leader does.
