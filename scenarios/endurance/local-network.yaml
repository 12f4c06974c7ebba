# As three-nodes-fast-failover, with a timeout of 200 ms and health checks to match, for docs/figures.md.
nodes: 3
replication:
  mode: quorum
  standbys: 1
  maximum-lag-on-failover: 1MB
store:
  members: 3
  heartbeat: 50ms
  election-timeout: 500ms
  pre-vote: on
proxy:
  balance: round-robin
  check: http
  check-interval: 100ms
  fall: 2
  rise: 1
  shutdown-sessions: on
agent:
  kind: reference
  ttl: 30s
  loop-wait: 10s
  retry-timeout: 10s
  configuration: { fast_failover: true, fast_failover_timeout: 200ms }
postgresql:
  parameters:
    max_wal_size: 128MB
    shared_buffers: 32MB
disk: 1GB
