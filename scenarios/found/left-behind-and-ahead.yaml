scenario: a replica on an abandoned timeline is ahead of all others, and no node is elected
about: >-
  The leader writes for a moment without its replicas, and dies; another node is promoted and dies
  before its WAL is as long. When both are back as replicas, the first one has the most WAL but is
  not eligible, since its timeline was abandoned (check_timeline), and the others were not promoted
  because it was ahead. Now a member that is not eligible does not count as ahead; the same holds
  for members outside the failsafe list. Found by `explore` in simulation (seed 871).
environment: three-nodes-check-timeline
workload: { writes: 50/s }
settle: 60s
steps:
  - cut: { between: leader, and: every-node, services: postgresql, by: stall }
    for: 700ms
  - after: 200ms
    power-off: leader
    for: 5800ms
  - await: { leader: another-node }
    within: 12s
  - kill: leader
    for: 6s
  - wait: 9s
promises:
  leaders-at-once: { at-most: 1 }
  timelines-lost: { at-most: 0 }
