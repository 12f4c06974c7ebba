scenario: the virtual address follows the primary through a power loss and a switchover
about: There is no proxy. keepalived on each node asks its agent whether it is the primary.
environment: { based-on: three-nodes, route: direct, virtual-address: { interval: 500ms } }
needs: [virtual-address]
workload: { writes: 50/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 15s
  - start: the-powered-off
  - expect: { streaming: 2 }
    within: 60s
  - after: 2s
    switchover: {}
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 35s }
  address-shared: { at-most: 1s }
  writes-misrouted: { at-most: 0 }
