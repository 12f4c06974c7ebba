scenario: the proxy with the virtual address dies, and then its successor
about: keepalived moves the address after three missed advertisements.
environment: { based-on: three-nodes, proxy: { count: 2 }, virtual-address: on }
needs: [virtual-address, several-proxies]
workload: { writes: 50/s, reads: 20/s }
steps:
  - kill: address-holder
  - expect: { writes: flowing }
    within: 15s
  - start: the-killed
  - after: 4s
    kill: address-holder
  - expect: { writes: flowing }
    within: 15s
promises:
  writes-out: { at-most: 10s }
  address-shared: { at-most: 1s }
  leader-changes: { exactly: 0 }
