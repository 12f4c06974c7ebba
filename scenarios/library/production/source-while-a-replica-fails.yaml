scenario: source hashing while a replica fails and returns
about: A client address stays with one replica for as long as the same replicas are up.
environment:
  based-on: three-nodes
  nodes: 4
  proxy: { balance: source, proxy-protocol: on, check-interval: 1s }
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
  reads-distributed: { by: source }
  reads-misrouted: { at-most: 0 }
