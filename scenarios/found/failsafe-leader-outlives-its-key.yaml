scenario: only the leader is cut off from the store in failsafe mode
about: >-
  Its key expires, but the other members confirm it, so it rightly keeps its writes and sessions.
  When it loses those members too, it stops. The promises once counted from the expiry of the key.
environment: three-nodes-failsafe
needs: [failsafe-mode]
workload: { writes: 50/s, long-sessions: 2 }
steps:
  - remember: { old: leader }
  - cut: { between: $old, and: every-dcs-member, services: dcs, by: silence }
  - after: 20s
    cut: { between: $old, and: every-node, by: silence }
  - wait: 20s
promises:
  writes-misrouted: { at-most: 0 }
  old-sessions-closed: { within: 5s }
  leaders-at-once: { at-most: 1 }
