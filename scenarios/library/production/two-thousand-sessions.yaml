scenario: the primary loses power under 2,000 idle sessions
about: >-
  All clients have to log in again at the new primary, while it is serving the regular load. The
  lease is long enough to outlast that on a small machine, and the clients wait long enough for the
  server to work through its queue of logins.
environment:
  based-on: three-nodes
  agent: { ttl: 20s, retry-timeout: 6s }
  proxy: { maximum-connections: 2500, server-connections: 2500, fall: 5 }
  postgresql: { parameters: { max_connections: 2200 } }
workload: { writes: 50/s, idle-clients: 2000, idle-login-limit: 60s }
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
