# Every word of environment files. Where a place can hold one word only, the others stand beside it.
nodes: 3
replication:
  mode: strict # asynchronous, synchronous, quorum
  standbys: 1
  maximum-lag-on-failover: 1MB
store:
  kind: etcd # zookeeper, consul
  image: example/etcd:3.6
  members: [etcd-a, etcd-b, etcd-c]
  timers: short # default
  heartbeat: 50ms
  election-timeout: 500ms
  pre-vote: on # off, true, false
proxy:
  name: haproxy
  balance: source # round-robin, least-connections
  check: tcp # http
  check-interval: 500ms
  fall: 2
  rise: 1
  shutdown-sessions: on
  maximum-lag: 64KB
  interval-while-changing: 100ms
  interval-while-down: 1s
  check-timeout: 5s
  connect-timeout: 4s
  idle-timeout: 30m
  retries: 3
  redispatch: on
  configuration-file: ../../../../topology/model/src/test/resources/configuration/percona/haproxy.cfg
  node-files: ../../../../topology/model/src/test/resources/configuration/percona/patroni.yml
agent:
  configuration-file: ../../../../topology/model/src/test/resources/configuration/percona/patroni.yml
  kind: patroni # reference
  ttl: 20s
  loop-wait: 1s
  retry-timeout: 3s
  configuration: { failsafe_mode: true }
  except: { node2: reference } # patroni
  tags: { node3: { nofailover: true } }
postgresql: { parameters: { work_mem: 8MB } }
disk: 512MB
archive: on
data-checksums: on
