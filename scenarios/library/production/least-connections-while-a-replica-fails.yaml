scenario: least connections while a replica fails and returns
about: The replica that returns gets the new connections until it has caught up with the others.
environment:
  based-on: three-nodes
  nodes: 4
  proxy: { balance: least-connections, check-interval: 1s }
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
  reads-distributed: { by: least-connections }
  reads-misrouted: { at-most: 0 }
