scenario: long sessions stay with an unplugged primary
about: >-
  The primary's network cable is unplugged. Sessions through the proxy must be closed once it is
  known to be gone, not when the cable is back.
incident: https://github.com/patroni/patroni/issues/421
environment: three-nodes
workload: { writes: 100/s, reads: 50/s, long-sessions: 10 }
steps:
  - cut: { between: leader, and: everything-else, by: silence }
    for: 32s
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  old-sessions-closed: { within: 3s }
  every-node-streams-again: { within: 60s }
