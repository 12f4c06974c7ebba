scenario: every node and store member loses power
about: >-
  All unsynced writes are lost at once, so only fsync protects the acknowledged commits. The cluster
  has to return without an operator.
environment: { based-on: three-nodes-synchronous, storage: block }
needs: [synchronous-mode, block-storage]
workload: { writes: 100/s }
steps:
  - power-off: [every-node, every-dcs-member]
  - after: 2s
    start: the-powered-off
  - expect: { writes: flowing }
    within: 90s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 90s }
  data-intact: {}
  replicas-identical: {}
