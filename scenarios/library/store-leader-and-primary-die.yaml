scenario: the primary and the leader of etcd die together
about: >-
  On small installations both run on one machine. The store first elects a leader, which resets
  every lease to its full TTL: compare with primary-node-killed.
incident: https://github.com/etcd-io/etcd/blob/main/server/lease/lessor.go
environment: three-nodes
needs: [replicated-store]
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: [leader, dcs-leader]
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 45s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
