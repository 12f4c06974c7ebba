scenario: etcd is restarted member by member
about: >-
  A rolling restart of the store, as at every upgrade. A healthy primary has no reason to step down.
incident: https://github.com/patroni/patroni/issues/1237
environment: three-nodes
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
