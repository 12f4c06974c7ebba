scenario: all keys are deleted after a promotion that no other node has seen
about: >-
  node3 is promoted while the others are cut off, and loses power. With the keys, every trace of its
  timeline is gone. The next leader must not begin a timeline with the same number.
environment: three-nodes
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: every-dcs-member, by: refusal }
    for: 18s
  - cut: { between: node2, and: every-dcs-member, by: refusal }
    for: 18s
  - after: 14s
    power-off: node3
    for: 20s
  - after: 1s
    delete-keys: all
  - wait: 20s
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
