# A draft: only what the project's files state. Each run first observes a copy and uses
# the result instead, except for `compose.logins` and `disk`. `ordeal adopt --start`
# saves that result here.
compose:
  file: docker-compose.yml
  services: {etcd-a: Etcd_A, etcd-b: Etcd_B, etcd-c: Etcd_C}
  draft: true
nodes: [db-a, db-b, db-c]
store: {members: [etcd-a, etcd-b, etcd-c]}
route: {through: [lb]}
replication: {mode: synchronous}
agent: {kind: patroni, ttl: 20s, loop-wait: 5s, retry-timeout: 5s}
