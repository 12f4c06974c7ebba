scenario: a manual promotion begins the same timeline as a switchover, at the same position
about: >-
  In maintenance mode, a replica receives timeline 2 from the new leader. Another node is promoted
  manually to a timeline 2 with an equal history file, and takes the key. The replica could not
  replay its WAL, and commits waited for it without end. Found by `explore` in the reference agent,
  with seed 6705436.
environment:
  based-on: three-nodes
  replication: {mode: strict}
workload: {writes: 50/s, reads: 20/s, registers: 10/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {maintenance: on}
- switchover: {to: any-replica}
  background: true
- {after: 1324.576082ms, revoke-lease: node1}
- {promote-server: any-replica}
- {wait: 13s}
promises:
  every-node-streams-again: {within: 100s}
allow: [split-brain, lost-writes]
