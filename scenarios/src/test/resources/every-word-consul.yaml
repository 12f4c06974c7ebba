# The words of environment files that only Consul takes.
store:
  kind: consul
  raft-multiplier: 2
  session-ttl-min: 2s
  probe-interval: 1s
  rpc-hold-timeout: 7s
