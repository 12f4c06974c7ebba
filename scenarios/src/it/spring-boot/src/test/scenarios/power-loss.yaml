scenario: the primary loses power
environment: three-nodes-synchronous
workload: { writes: 20/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 40s
promises:
  writes-out: { at-most: 30s }
  acknowledged-writes-lost: { at-most: 0 }
