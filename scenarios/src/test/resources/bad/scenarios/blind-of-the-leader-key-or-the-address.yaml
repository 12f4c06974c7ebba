scenario: a case
environment: { based-on: three-nodes, proxy: { count: 2 }, virtual-address: on }
workload: { writes: 100/s }
steps:
  - blind: { sensor: leader-key, target: etcd1 }
  - blind: { sensor: address, target: proxy1 }
  - blind: { sensor: address, target: node1 }
promises:
  writes-out: { at-most: 5s }
