# Two ways to the nodes:
#   pooler (PgBouncer) -> door (HAProxy) -> PgBouncer in each node -> Unix socket
#   pgpool -> nodes
x-programs: &programs
  build: { context: ., network: host }
  image: ordeal-test/poolers:local
  volumes: ["./conf:/conf:ro"]
x-node: &node
  <<: *programs
  entrypoint: [tini, --, sh, -c, "/usr/sbin/pgbouncer /conf/in-node.ini & exec patroni /conf/patroni.yml"]
  volumes: ["./conf:/conf:ro", /var/lib/postgresql/data]
services:
  store:
    image: ordeal/etcd:local
    entrypoint: [etcd, --data-dir=/var/lib/etcd/data, "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://store:2379"]
  east:
    <<: *node
    environment:
      PATRONI_NAME: east
      PATRONI_RESTAPI_CONNECT_ADDRESS: east:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: east:5432
  west:
    <<: *node
    environment:
      PATRONI_NAME: west
      PATRONI_RESTAPI_CONNECT_ADDRESS: west:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: west:5432
  door:
    image: ordeal/haproxy:local
    entrypoint: [haproxy, -db, -f, /conf/haproxy.cfg]
    volumes: ["./conf:/conf:ro"]
    depends_on: [east, west]
  pooler:
    <<: *programs
    entrypoint: [/usr/sbin/pgbouncer, /conf/pooler.ini]
    depends_on: [door]
  pgpool:
    <<: *programs
    entrypoint: [sh, -c, "cp /conf/pool_passwd /tmp && rm -f /tmp/.s.PGSQL.* && exec /usr/sbin/pgpool -n -D -f /conf/pgpool.conf"]
    depends_on: [east, west]
