scenario: the words that need a virtual address, a pooler or Consul
environment:
  based-on: three-nodes
  store: { kind: consul }
  proxy: { count: 2 }
  pooler: on
  virtual-address: { interval: 1s } # only a copy has an address
needs: [virtual-address]
workload: { writes: 50/s }
steps:
  - kill: address-holder
  - kill: { pooler: leader }
  - kill: { consul-agent: leader }
  - stop: { pooler: leader }
  - stop: { consul-agent: leader }
  - pause: { pooler: leader }
  - pause: { consul-agent: leader }
  - restart: { pooler: leader, down-for: 1s }
  - restart: { consul-agent: leader, down-for: 1s }
  - blind: { sensor: address }
promises:
  address-shared: { at-most: 1s }
