# Every word that describes the copy of a compose file.
compose:
  file: adopt/patroni-demo/docker-compose.yml
  profiles: [ha]
  variables: adopt/patroni-demo/docker/patroni.env
  draft: false
  services: { node1: patroni1, node2: patroni2, node3: patroni3 }
  ports:
    postgresql: 5433
    rest-api: 8009
    etcd: 2381
    etcd-peers: 2382
    writes: 6432
    reads: none
    statistics: 8404
  member-ports:
    node2: { postgresql: 5434, rest-api: 8010, other: [2222] }
    etcd1: { etcd: 2383, etcd-peers: 2384 }
    door: { writes: 6001, reads: 6002, statistics: none }
  keys: /service/demo/
  database: shop
  logins:
    clients:
      user: app
      password:
        file: adopt/mounted-files/patroni/db-a.yml # or variable
        key: postgresql.authentication.superuser.password
      database: orders
    superuser: { user: postgres, password: postgres }
    rest-api: { user: admin, password: admin }
route:
  through: [pooler, door]
  writes: pooler
  reads: [door]
  reads-include-primary: true
  databases: { writes: orders, reads: orders-read }
agent: { kind: other }
