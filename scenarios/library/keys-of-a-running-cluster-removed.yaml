scenario: the keys of a running cluster are removed
about: >-
  As after `patronictl remove` on the wrong cluster, or a store that was recreated empty. All
  servers are running: the leader must write all keys again, and no other node may be promoted
  meanwhile.
incident: https://patroni.readthedocs.io/en/latest/patronictl.html
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - delete-keys: all
  - wait: 10s
  - power-off: leader
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 1 }
  every-node-streams-again: { within: 60s }
