scenario: a standby is reinitialized while the only other one lags
about: >-
  node2 alone confirms commits, and is then cut off and reinitialized. A copy of node3, which has the
  tag clonefrom, would lack those commits, although the key sync still counts on node2 for them.
environment:
  based-on: three-nodes-quorum
  agent:
    tags:
      node3: { clonefrom: true }
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: node3, services: postgresql, by: stall }
  - after: 1s
    cut: { between: node1, and: node2, services: postgresql, by: stall }
  - reinitialize: node2
  - after: 10s
    power-off: node1
  - wait: 12s
promises:
  acknowledged-writes-lost: { exactly: 0 }
