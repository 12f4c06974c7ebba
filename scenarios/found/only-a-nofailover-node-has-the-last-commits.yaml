scenario: the primary fails while its only synchronous standby may not lead
about: >-
  node2 streams the missing commits from node3, which then votes for it.
environment: { based-on: three-nodes-synchronous, agent: { tags: { node3: { nofailover: true } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: node2, services: postgresql, by: refusal }
  - after: 5s
    power-off: node1
  - expect: { leader: node2 }
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
