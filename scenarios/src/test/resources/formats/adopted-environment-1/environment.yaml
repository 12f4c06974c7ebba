compose:
  file: compose.yaml
  ports: { writes: 6001, reads: 6002, statistics: 6090 }
  keys: /service/shop/
  logins:
    superuser: { user: postgres, password: made-up-owner }
nodes: [east, west]
store: { members: [store] }
proxy: { name: door }
agent: { kind: patroni, ttl: 20s, loop-wait: 2s, retry-timeout: 4s }
