scenario: the disk of the primary fails, and then that of its successor hangs
about: >-
  The agent stays reachable both times, and has to give up the leader key without a working disk.
environment: { based-on: three-nodes-synchronous, storage: block }
needs: [synchronous-mode, reference-agent]
workload: { writes: 50/s }
steps:
  - fail-disk: leader
  - expect: { leader: another-node }
    within: 30s
  - heal: everything
  - expect: { streaming: 2 }
    within: 60s
  - after: 2s
    hang-disk: leader
  - expect: { leader: another-node }
    within: 30s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { exactly: 2 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
  data-intact: {}
