scenario: the leader of etcd loses its network again and again
about: >-
  A flapping network interface on the etcd leader causes repeated elections; the primary keeps its
  lease through all of them.
incident: https://github.com/etcd-io/etcd/issues/13665
environment: three-nodes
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
