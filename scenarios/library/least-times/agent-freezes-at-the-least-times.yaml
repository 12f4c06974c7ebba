scenario: at the least times, the agent of the primary freezes
about: >-
  The agent hangs and does not renew its lease. The guardian stops the server before another node
  can acquire the leader key. No hardware watchdog is needed.
incident: https://github.com/patroni/patroni/blob/master/features/frozen_patroni.feature
environment: three-nodes-least-times
workload: { writes: 100/s, reads: 50/s }
steps:
  - pause: { agent: leader }
  - expect: { leader: another-node }
    within: 20s
  - after: 2s
    resume: the-paused
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
