scenario: 'found by seed 19: old-sessions-closed broken'
about: 'Generated and shortened by `ordeal explore`; with seed 19 in simulation: Session long1, served
  by node1, was closed 21.649 s after node1 had lost the leader key at 14.069 s. Session long2, served
  by node1, was closed 21.948 s after node1 had lost the leader key at 14.069 s. Session long3, served
  by node1, was closed 21.289 s after node1 had lost the leader key at 14.069 s.'
environment: three-nodes
workload: {writes: 50/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {power-off: leader, for: 25s}
- {wait: 40s}
promises:
  old-sessions-closed: {within: 10s}
