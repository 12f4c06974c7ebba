# The words of environment files that only ZooKeeper takes.
store:
  kind: zookeeper
  tick-time: 500ms
  init-limit: 10
  sync-limit: 5
  min-session-timeout: 1s
  max-session-timeout: 60s
route: direct
virtual-address: { interval: 1s }
