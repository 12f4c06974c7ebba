# As three-nodes, with one PgBouncer in front of the proxy. It is paused during a switchover.
nodes: 3
replication:
  mode: asynchronous
  maximum-lag-on-failover: 1MB
store:
  members: 3
  heartbeat: 50ms
  election-timeout: 500ms
  pre-vote: on
proxy:
  balance: round-robin
  check: http
  check-interval: 200ms
  check-timeout: 2s # a busy primary that is marked down would lose its sessions
  fall: 2
  rise: 1
  shutdown-sessions: on
agent:
  kind: reference
  ttl: 5s
  loop-wait: 1s
  retry-timeout: 2s
postgresql:
  parameters:
    max_wal_size: 128MB
    shared_buffers: 32MB
disk: 1GB
pooler:
  in-front: on
  login-retry: 100ms
