scenario: a callback restarts PgBouncer when the role of its node changes
about: The remedy for pooler-remembers-the-standby.
environment: { based-on: three-nodes, route: direct, pooler: { restart-on-role-change: on, login-retry: 200ms } }
needs: [pooler, direct-route]
workload: { writes: 100/s, reads: 50/s }
settle: 15s
steps:
  - switchover: { to: any-replica }
  - expect: { leader: another-node }
    within: 20s
  - wait: 10s
promises:
  writes-out: { at-most: 8s }
  acknowledged-writes-lost: { exactly: 0 }
