scenario: the first of two proxies dies, and then the primary
about: Clients have both proxies in their list of hosts, and go on through the second.
environment: { based-on: three-nodes, proxy: { count: 2 } }
needs: [several-proxies]
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: proxy1
  - after: 1s
    expect: { writes: flowing }
    within: 3s
  - after: 1s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 30s }
  writes-misrouted: { at-most: 0 }
  leaders-at-once: { at-most: 1 }
