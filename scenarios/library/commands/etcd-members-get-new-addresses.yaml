scenario: the etcd members return under new addresses, one after the other
about: Only an agent that keeps the old addresses loses its lease.
incident: https://github.com/patroni/patroni/pull/1499
environment: { based-on: three-nodes, nodes: 1, agent: { ttl: 12s, retry-timeout: 4s } }
workload: { writes: 50/s }
settle: 40s
steps:
  - stop: etcd1
  - change-address: etcd1
  - start: etcd1
  - after: 4s
    stop: etcd2
  - change-address: etcd2
  - start: etcd2
  - after: 4s
    stop: etcd3
  - change-address: etcd3
  - start: etcd3
  - wait: 14s
promises:
  leaders-at-once: { at-most: 1 }
  writes-out: { at-most: 3s }
