scenario: two of five members of etcd and the primary die together
about: >-
  Five members tolerate the loss of two, which three do not. The leader of the store survives, so
  the lease expires as usual: compare with store-leader-and-primary-die.
incident: https://etcd.io/docs/v3.6/faq/#what-is-failure-tolerance
environment: five-stores
needs: [five-store-members]
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: [dcs-minority, leader]
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
