scenario: PgBouncer remembers that its server was a standby
about: >-
  PgBouncer tells new clients what the server said at its first login, in_hot_standby included.
  After a promotion, clients that ask for a primary therefore reject it.
incident: https://github.com/keycloak/keycloak/issues/49515
environment: { based-on: three-nodes, route: direct, pooler: { login-retry: 200ms } }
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
expected:
  any:
    breaks: [writes-out, story]
    because: Nothing restarts the pooler.
