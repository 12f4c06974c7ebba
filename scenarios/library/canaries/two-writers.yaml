scenario: "canary: a replica is promoted behind the agents’ back"
about: >-
  Two nodes commit writes at the same time, and clients, which connect to the leader, hardly notice.
  Ordeal must detect this split brain.
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - remember: { promoted: any-replica }
  - after: 1s
    kill: { agent: $promoted }
  - promote-server: $promoted
  - wait: 5s
promises:
  leaders-at-once: { at-most: 1 }
  availability: { at-least: 90% }
expected:
  any:
    breaks: leaders-at-once
    because: The promoted replica commits while the leader does.
