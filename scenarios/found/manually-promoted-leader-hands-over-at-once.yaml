scenario: a manually promoted node takes the key and hands it over before it has written the history
about: >-
  In maintenance mode, its successor began a timeline with the same number. The manually promoted node
  then streamed from it without confirming anything, and a restart of the primary waited for that
  without end. Found by `explore` in the reference agent, with seed 6903758.
environment:
  based-on: three-nodes-check-timeline
  replication: { maximum-lag-on-failover: 16KB }
workload: { writes: 50/s, reads: 20/s }
warm-up: 2s
settle: 2m
missing-target: skip
steps:
  - maintenance: on
  - { after: 693ms, promote-server: any-replica }
  - { after: 9037ms, failover: { to: any-replica }, background: true }
  - { after: 13241ms, restart-server: leader, background: true }
promises:
  leader-when-possible: { within: 25s }
allow: [split-brain, lost-writes]
