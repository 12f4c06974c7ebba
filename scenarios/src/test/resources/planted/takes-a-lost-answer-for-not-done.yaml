scenario: 'found by seed 1695: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 1695 in simulation: node1 and node3 committed
  writes at the same time, from 11.748 s to 13.168 s.'
environment: {based-on: five-stores, nodes: 4}
workload: {writes: 50/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- after: 202ms
  switchover: {to: any-replica}
  background: true
- after: 616.137252ms
  cut: {between: node1, and: everything-else, by: silence}
  for: 3s
- {wait: 11s}
promises:
  leaders-at-once: {at-most: 1}
