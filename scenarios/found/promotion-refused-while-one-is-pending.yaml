scenario: a promotion is refused while an earlier attempt is still in progress
about: >-
  A slow disk delays the promotion, and the agent's query about it fails. If the second attempt is
  refused, the server must be stopped before another node may lead: it still becomes a primary.
environment: three-nodes-synchronous
workload: { writes: 10/s }
warm-up: 3100ms
steps:
  - slow-disk: { node: synchronous-standby, fsync: 400ms }
    for: 14s
  - switchover: { to: synchronous-standby }
    background: true
  - disturb-calls: { node: synchronous-standby, share: 35% }
    for: 7s
  - wait: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
