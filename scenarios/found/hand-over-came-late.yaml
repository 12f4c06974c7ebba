scenario: a switchover is given up, and its request to the store arrives late
about: >-
  The leader has stopped its server for a switchover and sends the request that transfers the leader
  key, when the store stops answering. It still holds the key when the store answers again, so it is
  promoted; only then does the first request take effect. The key was released while the leader
  accepted writes, and another member acquired it. So an agent that does not know whether its key
  was transferred rewrites the key before it promotes; a late request then fails on the changed
  revision. Found by `explore` in the reference agent; a third of the simulated runs reach that
  moment, hardly any in containers.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - switchover: { to: any-replica }
    background: true
  - after: 340ms
    slow: { between: leader, and: every-node, services: rest, latency: 100ms, jitter: 10ms }
    for: 10s
  - cut: { between: leader, and: every-dcs-member, by: silence }
    for: 3750ms
  - wait: 15s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
