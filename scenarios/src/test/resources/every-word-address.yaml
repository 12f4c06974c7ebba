scenario: the words that need a virtual address, a pooler or Consul
environment:
  based-on: three-nodes
  store: { kind: consul }
  proxy: { count: 2 }
  pooler: on
  virtual-address: { interval: 1s }
workload: { writes: 50/s }
steps:
  - kill: address-holder
  - kill: { pooler: leader }
  - pause: { consul-agent: leader }
  - blind: { sensor: address }
promises:
  address-shared: { at-most: 1s }
