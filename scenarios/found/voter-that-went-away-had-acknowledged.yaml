scenario: a quorum member that left had acknowledged what the other one lacks
about: >-
  One standby of two receives no WAL for a while, so the other one acknowledges alone. That one goes
  away, commits wait for the first, and the leader loses its power. The quorum must not be reduced
  to the first standby before it has what the second had acknowledged. Found by `explore` in the
  reference agent (seed 707008), in three steps.
environment: three-nodes-quorum
workload: { writes: 50/s }
steps:
  - cut: { between: any-replica, and: every-node, services: postgresql, by: stall }
    for: 20s
  - after: 5s
    kill: another-replica
    for: 12s
  - after: 3s
    power-off: leader
    for: 30s
  - wait: 40s
promises:
  acknowledged-writes-lost: { exactly: 0 }
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: acknowledged-writes-lost
    because: >-
      Patroni 4.1.5 removes the standby that went away from the key `sync` while the other one still
      lacks what it had acknowledged, and that one may then be promoted.
