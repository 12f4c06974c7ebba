scenario: 'the agent freezes while it demotes a hung postmaster: leaders-at-once broken'
about: With the mistake and with seed 1 in simulation, two nodes commit writes at the same time.
environment: three-nodes
workload: {writes: 50/s, long-sessions: 3, beside-nodes: on}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- pause: {postmaster: leader}
  for: 12s
- cut: {between: first-leader, and: every-dcs-member, by: silence}
  for: 12s
- after: 3900ms
  pause: {agent: first-leader}
  for: 8s
- wait: 8s
promises:
  leaders-at-once: {at-most: 1}
