scenario: at the least times, the agent of the primary is killed, its server lives on
about: >-
  As when a service manager kills the agent alone: the server is an orphan. The guardian stops it
  before the lease expires, so that it takes no writes while another node is the leader.
incident: https://github.com/patroni/patroni/issues/3586
environment: three-nodes-least-times
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: { agent: leader }
  - expect: { leader: another-node }
    within: 20s
  - after: 2s
    start: the-killed
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
