scenario: "canary: the disk of the only node hangs, and then fails"
about: Each fault stops the writes until it is healed.
environment: { based-on: three-nodes, nodes: 1, store: { members: 1 }, storage: block }
workload: { writes: 50/s }
steps:
  - hang-disk: node1
  - expect: { writes: stopped }
    within: 15s
  - after: 2s
    heal: everything
  - expect: { writes: flowing }
    within: 60s
  - fail-disk: node1
  - expect: { writes: stopped }
    within: 15s
  - after: 2s
    heal: everything
  - expect: { writes: flowing }
    within: 60s
promises:
  writes-out: { at-most: 1s }
expected:
  any:
    breaks: writes-out
    because: No node can take over.
