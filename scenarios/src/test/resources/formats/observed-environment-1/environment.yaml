# Observed in a running copy. After a change of the project, run `ordeal adopt --start --force`.
compose:
  file: compose.yaml
  ports: { postgresql: 5432, rest-api: 8008, etcd: 2379, writes: 6001, reads: 6002, statistics: 6090 }
  keys: /service/shop/
nodes: [east, west]
store: { members: [store] }
proxy: { name: door, balance: round-robin }
replication: { mode: asynchronous, maximum-lag-on-failover: 1MB }
agent: { kind: patroni, ttl: 20s, loop-wait: 2s, retry-timeout: 4s }
