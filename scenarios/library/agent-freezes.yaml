scenario: the agent of the primary freezes
about: >-
  The agent hangs and does not renew its lease; its server keeps running. After the lease has
  expired another node becomes the leader, and the old primary still accepts writes from clients
  that reach it.
incident: https://github.com/patroni/patroni/blob/master/features/frozen_patroni.feature
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - pause: { agent: leader }
  - expect: { leader: another-node }
    within: 40s
  - after: 2s
    resume: the-paused
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: leaders-at-once
    because: >-
      Without a watchdog device nothing stops the server of a frozen Patroni; its documentation says so.
