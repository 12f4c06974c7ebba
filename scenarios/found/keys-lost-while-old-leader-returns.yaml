scenario: all keys are deleted, and only a node on an old timeline runs
about: >-
  The leader loses power, and its successor accepts writes for several seconds. Then both other nodes
  fail, all keys are deleted, and the former leader returns. Without the key `history` it took its own
  timeline for the latest and was elected in spite of check_timeline, which lost every write of its
  successor. It must wait until all members answer. Found by `explore` in the reference agent.
environment: three-nodes-check-timeline
workload: { writes: 50/s }
steps:
  - power-off: leader
    for: 20s
  - wait: 16s
  - power-off: any-replica
  - kill: leader
  - delete-keys: all
  - wait: 20s
  - heal: everything
  - expect: { writes: flowing }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
  timelines-lost: { at-most: 0 }
  every-node-streams-again: { within: 60s }
