# A draft: only what the project's files state. Each run first observes a copy and uses
# the result instead, except for `compose.logins` and `disk`. `ordeal adopt --start`
# saves that result here.
compose:
  file: docker-compose.yml
  draft: true
nodes: [pg1, pg2]
store: {members: [etcd]}
route: {through: [proxy]}
replication: {mode: asynchronous}
agent: {kind: patroni, ttl: 20s, loop-wait: 5s, retry-timeout: 5s}
