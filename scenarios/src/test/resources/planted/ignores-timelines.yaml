scenario: 'found by seed 391: timelines-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 393 in simulation: None of the 609 writes
  that node2 acknowledged on timeline 2, from 15.093 s to 27.062 s, is present on node1.'
environment: three-nodes-check-timeline
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- cut: {between: any-replica, and: every-node, services: postgresql, by: refusal}
  for: 28s
- {kill: leader, for: 5s}
- {after: 17105.71508ms, kill: node2, for: 9s}
- {wait: 19s}
promises:
  timelines-lost: {at-most: 0, lasting: 7s}
