compose:
  file: compose.yaml
  keys: /service/routes/
  logins: { superuser: { user: postgres, password: made-up-for-routes } }
nodes: [east, west]
store: { members: [store] }
route: direct
agent: { ttl: 20s, loop-wait: 1s, retry-timeout: 3s }
