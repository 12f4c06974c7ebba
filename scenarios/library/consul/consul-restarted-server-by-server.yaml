scenario: Consul is restarted server by server
about: >-
  As store-restarted-member-by-member, with a lease that outlasts the elections of Consul,
  which take seconds.
incident: https://github.com/patroni/patroni/issues/1237
environment:
  based-on: three-nodes
  store: { kind: consul }
  agent: { ttl: 12s, retry-timeout: 5s }
needs: [replicated-store]
workload: { writes: 100/s, reads: 50/s }
steps:
  - restart: { member: etcd1, down-for: 2s }
  - after: 8s
    restart: { member: etcd2, down-for: 2s }
  - after: 8s
    restart: { member: etcd3, down-for: 2s }
  - wait: 3s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  availability: { at-least: 90% }
  acknowledged-writes-lost: { exactly: 0 }
  false-failovers: { at-most: 0 }
