scenario: agent and guardian of the primary are killed
about: >-
  The agent is killed first, because it would replace its guardian. No process is left on the node
  that could stop the server, and its clients stay connected until the proxy's health check fails.
  It accepts writes at the same time as the new leader.
incident: https://github.com/patroni/patroni/issues/3586
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: { agent: leader }
  - kill: { guardian: first-leader }
  - expect: { leader: another-node }
    within: 20s
  - after: 2s
    start: the-killed
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
expected:
  any:
    breaks: leaders-at-once
    because: Only a watchdog device outside the two processes could stop the server.
