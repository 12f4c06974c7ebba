scenario: a synchronous leader dies soon after it took over, and its node is waited for
about: >-
  No standby has caught up with the new leader, so `sync` names none. The remaining node could lack
  writes that only the two dead ones have, so writes are out until the leader is back.
environment: three-nodes-synchronous
workload: { writes: 50/s }
steps:
  - power-off: leader
    for: 40s
  - await: { leader: another-node }
    within: 15s
  - after: 200ms
    power-off: leader
    for: 20s
  - wait: 30s
promises:
  writes-out: { at-most: 15s }
  acknowledged-writes-lost: { exactly: 0 }
  leaders-at-once: { at-most: 1 }
expected:
  reference:
    breaks: writes-out
    because: A standby that `sync` does not name may lack acknowledged writes.
