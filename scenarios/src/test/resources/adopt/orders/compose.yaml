# The smallest cluster with a proxy. UserProjectsIT derives its variants from these files.
x-node: &node
  image: ordeal/postgres:local
  entrypoint: [tini, --, patroni, /etc/ha/patroni.yml]
  volumes: ["./ha:/etc/ha:ro", /var/lib/postgresql/data]

services:
  dcs:
    image: ordeal/etcd:local
    command: [--listen-client-urls=http://0.0.0.0:2379, --advertise-client-urls=http://dcs:2379]
  db1:
    <<: *node
    environment:
      PATRONI_NAME: db1
      PATRONI_RESTAPI_CONNECT_ADDRESS: db1:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: db1:5432
  db2:
    <<: *node
    environment:
      PATRONI_NAME: db2
      PATRONI_RESTAPI_CONNECT_ADDRESS: db2:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: db2:5432
  lb: { image: ordeal/haproxy:local, volumes: ["./haproxy.cfg:/etc/haproxy/haproxy.cfg:ro"] }
