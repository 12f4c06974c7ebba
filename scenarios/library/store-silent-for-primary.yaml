scenario: etcd does not answer the primary
about: >-
  The primary alone cannot reach the store. It has to stop taking writes before its lease expires in
  the store. Packets are dropped: every request waits for its timeout.
incident: https://github.com/patroni/patroni/issues/251
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: leader, and: every-dcs-member, services: dcs, by: silence }
    for: 30s
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
