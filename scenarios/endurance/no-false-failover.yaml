scenario: no false failover in half an hour of jitter and restarts
about: >-
  Every link of every node has up to 100 ms of latency each way, with jitter, while clients load the
  machine and the etcd members restart one after the other. The leader never fails, so it must not
  change, even at a `ttl` of two seconds.
environment: three-nodes-least-times
workload: { writes: 100/s, writers: 32, reads: 50/s, readers: 16 }
steps:
  - slow: { between: every-node, and: everything-else, latency: 50ms, jitter: 50ms }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - after: 58s
    restart: { member: etcd1, down-for: 2s }
  - after: 58s
    restart: { member: etcd2, down-for: 2s }
  - after: 58s
    restart: { member: etcd3, down-for: 2s }
  - wait: 20s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  leader-changes: { at-most: 0 }
  every-node-streams-again: { within: 60s }
