scenario: a cluster moves to the reference agent and back in maintenance mode
about: >-
  In maintenance mode agents can be replaced beside running servers, without closing any session.
  The proxy has to allow for that: its health checks go to the agents, which do not answer for a few
  seconds.
incident: https://github.com/patroni/patroni/issues/1117
environment:
  based-on: three-nodes
  agent: { kind: patroni }
  # What docs/agent/migration.md advises: HAProxy's inter 3s fall 5.
  proxy: { check-interval: 3s, interval-while-changing: 3s, fall: 5 }
workload: { writes: 100/s, reads: 50/s, long-sessions: 4 }
steps:
  - maintenance: on
  - replace-agent: { on: every-node, by: reference }
  - expect: { streaming: 2 }
    within: 5s
  - maintenance: off
  - wait: 5s
  - maintenance: on
  - replace-agent: { on: every-node, by: patroni }
  - expect: { streaming: 2 }
    within: 5s
  - maintenance: off
  - wait: 5s
promises:
  writes-out: { at-most: 1s }
  leader-changes: { at-most: 0 }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { at-most: 0 }
  every-node-streams-again: { within: 10s }
