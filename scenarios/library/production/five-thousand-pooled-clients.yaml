scenario: the primary loses power under 5,000 idle clients of PgBouncer
about: >-
  All clients have to log in again at the new primary, while it is serving the regular load. The
  lease is long enough to outlast that on a small machine. With the default interval and login limit,
  the clients' retries can keep such a machine overloaded.
environment:
  based-on: three-nodes
  agent: { ttl: 20s, retry-timeout: 6s }
  proxy: { maximum-connections: 5500, server-connections: 5500, fall: 5 }
  pooler: { login-retry: 200ms }
needs: [pooler]
workload: { writes: 50/s, idle-clients: 5000, idle-interval: 20s, idle-login-limit: 30s }
steps:
  - after: 5s
    power-off: leader
  - expect: { leader: another-node }
    within: 60s
  - wait: 30s
promises:
  clients-served-again: { within: 90s }
  writes-out: { at-most: 40s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { exactly: 1 }
