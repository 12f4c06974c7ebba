scenario: the primary loses power, and clients find the next one themselves
about: Clients have all nodes in their list of hosts, and ask each whether it is the primary.
environment: { based-on: three-nodes, route: direct }
needs: [direct-route]
workload: { writes: 100/s, reads: 50/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 30s }
  writes-misrouted: { at-most: 0 }
  leaders-at-once: { at-most: 1 }
