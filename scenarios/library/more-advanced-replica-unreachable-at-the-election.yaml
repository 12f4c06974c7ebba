scenario: the more advanced replica cannot be reached at the election
about: >-
  One replica lags, the other loses its network in the same second as the primary loses power. Only
  the one that lags can be elected. The other comes back ahead of its new leader, on an abandoned
  timeline: it must be rewound.
incident: https://github.com/cloudnative-pg/cloudnative-pg/issues/11251
environment: { based-on: three-nodes, replication: { maximum-lag-on-failover: 64MB } }
needs: [two-replicas]
workload: { writes: 100/s, reads: 50/s }
steps:
  - throttle: { between: any-replica, and: leader, services: postgresql, at-most: 1KB/s }
  - after: 3s
    cut: { between: another-replica, and: everything-else, by: silence }
  - power-off: leader
  - expect: { leader: the-throttled }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
  - after: 3s
    heal: the-cut
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  reads-misrouted: { at-most: 0 }
  replica-reads-never-go-back: {}
  acknowledged-writes-lost: { at-most: 600 }
  every-node-streams-again: { within: 60s }
  false-failovers: { at-most: 0 }
expected:
  any:
    breaks: reads-misrouted
    because: >-
      The only remaining replica is promoted, and the proxy keeps sending reads to it until two
      health checks, half a second apart, have failed. The same applies to the replica that comes
      back, once its agent has read that it has diverged.
