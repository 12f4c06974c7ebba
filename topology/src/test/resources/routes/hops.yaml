compose:
  file: compose.yaml
  member-ports:
    east: { other: 6432 }
    west: { other: 6432 }
    door: { writes: 6001 }
    pooler: { writes: 6432 }
    pgpool: { writes: 9999, reads: 9999 }
  keys: /service/routes/
  logins: { superuser: { user: postgres, password: made-up-for-routes } }
nodes: [east, west]
store: { members: [store] }
route: { through: [pooler, door, pgpool], writes: [pooler, pgpool], reads: pgpool }
agent: { ttl: 20s, loop-wait: 1s, retry-timeout: 3s }
