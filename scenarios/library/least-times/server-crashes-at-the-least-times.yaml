scenario: the postmaster of the primary is killed at the least times
about: >-
  The agent detects the crash immediately and restarts the server in place; crash recovery keeps
  every acknowledged write.
incident: https://github.com/patroni/patroni/issues/1663
environment: three-nodes-least-times
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: { server: leader }
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
