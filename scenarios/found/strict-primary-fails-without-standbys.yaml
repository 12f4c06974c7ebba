scenario: the primary fails in strict mode shortly after it has lost its standbys
about: >-
  No commit is acknowledged after the standbys are lost, so the last synchronous standby still has
  them all. It must stay in `sync`.
environment: { based-on: three-nodes-synchronous, replication: { mode: strict } }
first-leader: node1
workload: { writes: 50/s, statement-limit: 1s }
steps:
  - cut: { between: node1, and: [node2, node3], services: postgresql, by: refusal }
  - expect: { writes: stopped }
    within: 5s
  - after: 4s
    power-off: node1
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
