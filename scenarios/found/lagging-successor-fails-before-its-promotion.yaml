scenario: a synchronous standby is elected beyond the lag limit and restarts before its promotion
about: >-
  It has every acknowledged commit, and the published position is still that of its predecessor. The
  low limit stands for a bulk load.
environment: { based-on: three-nodes-synchronous, archive: on, replication: { maximum-lag-on-failover: 1KB } }
first-leader: node1
warm-up: 8s
workload: { writes: 20/s, writers: 40 }
steps:
  - remember: { standby: synchronous-standby }
  - slow-archive: { node: $standby, latency: 2s }
  - cut: { between: node1, and: [node2, node3], services: postgresql, by: stall }
  - after: 3s
    power-off: node1
  - expect: { leader: $standby }
    within: 40s
  - after: 500ms
    power-off: $standby
    for: 15s
  - after: 15s
    expect: { writes: flowing }
    within: 90s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
