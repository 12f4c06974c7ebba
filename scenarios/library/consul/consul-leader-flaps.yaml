scenario: the leader of Consul loses its network again and again
about: >-
  As store-leader-flaps, with a lease that outlasts the elections of Consul,
  which take seconds.
incident: https://github.com/etcd-io/etcd/issues/13665
environment:
  based-on: three-nodes
  store: { kind: consul }
  agent: { ttl: 12s, retry-timeout: 5s }
needs: [replicated-store]
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: dcs-leader, and: everything-else, services: dcs-peers, by: silence }
    for: 2s
  - after: 5s
    cut: { between: dcs-leader, and: everything-else, services: dcs-peers, by: silence }
    for: 2s
  - after: 5s
    cut: { between: dcs-leader, and: everything-else, services: dcs-peers, by: silence }
    for: 2s
  - wait: 5s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  leader-changes: { at-most: 0 }
