scenario: a leader in failsafe mode is slow to stop
about: >-
  The leader is restarted at the end of a DCS outage, and its frozen postmaster does not end the
  sessions. Its agent no longer reports a primary, but they still commit. The others must wait for
  as long as they have agreed to in failsafe mode.
environment: three-nodes-failsafe
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: every-dcs-member, by: refusal }
    for: 7s
  - after: 6s
    pause: { postmaster: node1 }
    for: 12s
  - restart-server: node1
    background: true
  - wait: 14s
promises:
  leaders-at-once: { at-most: 1 }
