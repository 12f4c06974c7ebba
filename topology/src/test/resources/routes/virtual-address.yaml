# keepalived beside each node keeps 198.18.231.100 on the primary.
x-node: &node
  image: ordeal/postgres:local
  entrypoint: [tini, --, patroni, /conf/patroni.yml]
  volumes: ["./conf:/conf:ro", /var/lib/postgresql/data]
x-keepalived: &keepalived
  image: ordeal/keepalived:local
  cap_add: [NET_ADMIN]
networks:
  default: { ipam: { config: [subnet: 198.18.231.0/24] } }
services:
  store: { extends: { file: compose.yaml, service: store } }
  east:
    <<: *node
    networks: { default: { ipv4_address: 198.18.231.11 } }
    environment:
      PATRONI_NAME: east
      PATRONI_RESTAPI_CONNECT_ADDRESS: east:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: east:5432
  east-keepalived:
    <<: *keepalived
    network_mode: service:east
    environment: { ADDRESS: 198.18.231.100, PEERS: 198.18.231.12, INTERVAL: "0.3", ROLE: primary }
  west:
    <<: *node
    networks: { default: { ipv4_address: 198.18.231.12 } }
    environment:
      PATRONI_NAME: west
      PATRONI_RESTAPI_CONNECT_ADDRESS: west:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: west:5432
  west-keepalived:
    <<: *keepalived
    network_mode: service:west
    environment: { ADDRESS: 198.18.231.100, PEERS: 198.18.231.11, INTERVAL: "0.3", ROLE: primary }
