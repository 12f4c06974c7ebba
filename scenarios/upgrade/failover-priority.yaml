scenario: the standby with the higher priority takes over, although it is the slower one
about: >-
  Before 4.1.1, Patroni ignored failover_priority among several synchronous standbys, and the first
  one to reach the store won.
environment: new
workload: { writes: 20/s }
steps:
  # Refused if node1 is already the leader.
  - switchover: { to: node1 }
    background: on
  - expect: { leader: node1 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  - after: 5s
    slow: { between: node3, and: every-dcs-member, latency: 300ms }
  # Before it competes, node3 then waits 2 s for an answer of the old leader.
  - cut: { between: node3, and: node1, services: rest, by: silence }
  - stop: node1
  - expect: { leader: node3 }
    within: 15s
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
