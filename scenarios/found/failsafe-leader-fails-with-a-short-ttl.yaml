scenario: a leader in failsafe mode is isolated, and its replicas wait only for their own ttl
about: >-
  A replica that confirmed a Patroni leader stays out of elections for 20 s, Patroni's lowest ttl.
  That must not apply to a leader that runs the reference agent.
environment:
  based-on: three-nodes-least-times
  agent: { configuration: { failsafe_mode: true } }
needs: [reference-agent]
workload: { writes: 50/s }
steps:
  - cut: { between: leader, and: every-dcs-member, by: silence }
  - after: 1500ms
    cut: { between: first-leader, and: everything-else, by: silence }
  - expect: { leader: another-node }
    within: 12s
promises:
  leaders-at-once: { at-most: 1 }
