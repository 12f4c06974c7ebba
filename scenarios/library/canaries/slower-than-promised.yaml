scenario: "canary: a failover slower than promised"
about: >-
  The primary dies, and no other node may be promoted before its lease has expired. When it is
  healed, its server has to be started before it can stream.
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 1s }
  every-node-streams-again: { within: 100ms }
expected:
  any:
    breaks: [writes-out, every-node-streams-again]
    because: >-
      Every lease lasts longer than a second, and no server starts and streams within 100 ms.
