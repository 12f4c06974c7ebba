scenario: the primary fails in quorum mode while a nofailover standby is ahead
about: >-
  A standby that may not be promoted must not confirm commits while another one streams. It could
  be the only one to have them, and no node could then be elected.
environment: { based-on: three-nodes-quorum, agent: { tags: { node3: { nofailover: true } } } }
first-leader: node1
workload: { writes: 100/s }
steps:
  - cut: { between: node1, and: node2, services: postgresql, by: silence }
  - after: 1s
    power-off: node1
  - expect: { leader: node2 }
    within: 60s
  - expect: { writes: flowing }
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
