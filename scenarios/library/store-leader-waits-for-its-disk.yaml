scenario: the leader of etcd waits for its disk
about: >-
  A disk that takes seconds for an fsync, as one that other machines use too. Meanwhile etcd's
  leader sends no heartbeat, so another member takes over. The primary keeps its lease.
incident: https://github.com/patroni/patroni/issues/1521
environment: three-nodes
needs: [replicated-store]
workload: { writes: 100/s, reads: 50/s }
steps:
  - slow-disk: { member: dcs-leader, fsync: 2s }
    for: 20s
  - wait: 25s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  leader-changes: { at-most: 0 }
expected:
  reference-on-consul:
    breaks: writes-out
    may-break: leader-changes
    because: >-
      Consul's leader goes on sending heartbeats, so it is not replaced, and every write waits for
      its disk. The primary cannot record its renewals and steps down until the disk recovers.
