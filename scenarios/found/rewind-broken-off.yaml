scenario: a rewind is interrupted by the next failure
about: >-
  The leader loses its power and returns behind the next leader, so its data have to be rewound;
  while pg_rewind copies, its source loses its power too. The data directory then has files of two
  histories under a control file of the first one, and PostgreSQL starts it as a replica of the
  third node without noticing. Found by `soak` in the reference agent, which now reinitializes such
  a node.
environment: three-nodes
workload: { writes: 100/s }
settle: 90s
steps:
  - cut: { between: leader, and: every-node, services: postgresql, by: stall }
    for: 6s
  - after: 2s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - throttle: { between: leader, and: every-node, services: postgresql, at-most: 100KB/s }
    for: 60s
  - start: the-powered-off
  - after: 8s
    power-off: leader
    for: 60s
  - wait: 60s
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: [story, every-node-streams-again]
    because: >-
      The pg_rewind that Patroni 4.1.5 runs waits for its dead source forever, since its connection
      has no time limit, and the node is out until that process is killed by hand.
