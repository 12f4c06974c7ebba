scenario: the restart of a primary without the key outlasts maintenance mode
about: >-
  The leader is cut off in maintenance mode, and receives a request to restart just before that mode
  ends. Between the stop and the start its member key said that the server was stopped, so another
  node was elected while it started as a primary. Found by `explore` in the reference agent, with
  seed 7208027.
environment: three-nodes
workload: {writes: 50/s, reads: 20/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {maintenance: on}
- after: 228ms
  cut: {between: leader, and: everything-else, by: silence}
- {restart-server: node1, background: true}
- {after: 29744.449995ms, wait: 36s}
promises:
  leaders-at-once: {at-most: 1}
allow: [lost-writes]
