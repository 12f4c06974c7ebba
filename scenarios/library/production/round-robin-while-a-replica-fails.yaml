scenario: round robin while a replica fails and returns
about: Each replica that is up gets an equal share of the new connections.
environment:
  based-on: three-nodes
  nodes: 4
  proxy: { balance: round-robin, check-interval: 1s }
needs: [two-replicas]
workload: { writes: 20/s, reads: 200/s, readers: 18 }
warm-up: 10s
steps:
  - kill: any-replica
  - after: 10s
    start: the-killed
  - expect: { streaming: 3 }
    within: 40s
  - wait: 10s
promises:
  reads-distributed: { by: round-robin }
  reads-misrouted: { at-most: 0 }
