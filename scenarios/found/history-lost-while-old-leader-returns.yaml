scenario: the history is deleted, and only a node on an old timeline runs
about: >-
  As `keys-lost-while-old-leader-returns`, but the other keys remain. The former leader knows only
  the first timeline, on which Patroni has no key `history`. It must notice that the key was deleted,
  and wait until all members answer.
environment: three-nodes-check-timeline
workload: { writes: 50/s }
steps:
  - power-off: leader
    for: 20s
  - wait: 16s
  - power-off: any-replica
  - kill: leader
  - delete-keys: history
  - wait: 20s
  - heal: everything
  - expect: { writes: flowing }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
  timelines-lost: { at-most: 0 }
  every-node-streams-again: { within: 60s }
