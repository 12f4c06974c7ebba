# The ports and gateways of a copy on Consul.
compose:
  file: adopt/patroni-demo/docker-compose.yml
  store-gateways: [consul-client]
  not-tested: [client connections to the virtual address]
  ports: { consul: 8501, consul-peers: 8310, consul-gossip: 8311 }
  member-ports:
    consul1: { consul: 8502, consul-peers: 8320, consul-gossip: 8321 }
store: { kind: consul }
