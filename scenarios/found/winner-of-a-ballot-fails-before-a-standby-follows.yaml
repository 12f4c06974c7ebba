scenario: the winner of a ballot fails before a standby follows it, and the former primary returns
about: >-
  In strict mode, node2 acknowledges nothing without node3. The former primary has all earlier
  commits, so it and node3 can elect a leader without node2.
environment:
  based-on: three-nodes-fast-failover
  agent:
    configuration: { fast_failover: true, synchronous_mode_strict: true }
    tags: { node2: { failover_priority: 2 } }
needs: [synchronous-mode, fast-failover]
first-leader: node1
workload: { writes: 50/s, statement-limit: 1s }
steps:
  - cut: { between: node3, and: node2, services: postgresql, by: refusal }
  - after: 1s
    power-off: node1
  - expect: { leader: node2 }
    within: 20s
  - after: 2s
    power-off: node2
  - start: node1
  - expect: { leader: node1 }
    within: 120s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
