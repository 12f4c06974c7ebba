scenario: 'found by seed 2: writes-misrouted broken'
about: 'Generated and shortened by `ordeal explore`; with seed 2 in simulation: The port for writes sent
  8 writes to standbys before any fault, from 6.712 s to 7.539 s; check that the proxy''s health checks
  accept only the primary.'
environment: three-nodes
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {wait: 14s}
promises:
  writes-misrouted: {at-most: 0}
