scenario: the guardian of the primary freezes, then its agent does
about: >-
  A frozen guardian cannot stop the server. The agent detects that the guardian has not checked its
  deadline for 0.7 s, and replaces it at the next lease renewal.
incident: https://github.com/patroni/patroni/blob/master/docs/watchdog.rst
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - pause: { guardian: leader }
  - after: 4s
    pause: { agent: leader }
  - expect: { leader: another-node }
    within: 20s
  - expect: { writes: flowing }
    within: 10s
  - after: 2s
    resume: the-paused
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
