scenario: the primary is isolated together with clients beside it
about: >-
  The primary reaches neither the other nodes nor the store, but the proxy and a client on its own
  side still reach it. It must refuse their writes before another node is promoted.
incident: https://github.com/cloudnative-pg/cloudnative-pg/issues/7407
environment: three-nodes
workload: { writes: 100/s, reads: 50/s, beside-nodes: on }
steps:
  - cut: { between: leader, and: [every-replica, every-dcs-member], by: silence }
    for: 32s
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
