scenario: a synchronous leader dies soon after it took over, and its node is waited for
about: >-
  The new leader has taken writes for less than a second, and `sync` names no standby yet. No other
  node may be promoted then: it could lack writes that the dead leader acknowledged alone. So writes
  are out until that node is back. Found by `explore` in simulation (seed 4002328).
environment: three-nodes-synchronous
workload: { writes: 50/s }
steps:
  - power-off: leader
    for: 40s
  - await: { leader: another-node }
    within: 15s
  - after: 500ms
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
