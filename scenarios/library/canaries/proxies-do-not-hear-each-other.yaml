scenario: "canary: two proxies take the virtual address"
about: The proxies are cut off from each other, but not from the clients.
environment: { based-on: three-nodes, nodes: 1, proxy: { count: 2 }, virtual-address: { interval: 300ms } }
workload: { writes: 50/s }
steps:
  - cut: { between: proxy1, and: proxy2, by: silence }
    for: 5s
  - wait: 7s
promises:
  address-shared: { at-most: 2s }
expected:
  any:
    breaks: address-shared
    because: VRRP has no quorum.
