scenario: the primary returns under a new address, and takes over again
about: >-
  The others have to find the new address. Patroni on etcd caches names for ten minutes, also those of other
  nodes, and refuses the switchover with "no good candidates have been found". Remove `needs` to see that.
environment: three-nodes
needs: [reference-agent]
workload: { writes: 50/s }
steps:
  - kill: leader
  - change-address: the-killed
  - expect: { leader: another-node }
    within: 40s
  - start: the-killed
  - expect: { streaming: 2 }
    within: 60s
  - after: 2s
    switchover: { to: first-leader }
  - expect: { streaming: 2 }
    within: 60s
promises:
  leaders-at-once: { at-most: 1 }
  leader-changes: { exactly: 2 }
