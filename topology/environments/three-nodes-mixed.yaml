# As three-nodes, but node1 is always under the reference agent and node3 always under Patroni.
# node2 is under the reference agent, and with --agent patroni under Patroni.
# The timing is Patroni's minimum, which both agents accept.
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
  fall: 2
  rise: 1
  shutdown-sessions: on
agent:
  kind: reference
  except: { node1: reference, node3: patroni }
  ttl: 20s
  loop-wait: 1s
  retry-timeout: 3s
postgresql:
  parameters:
    max_wal_size: 128MB
    shared_buffers: 32MB
disk: 1GB
