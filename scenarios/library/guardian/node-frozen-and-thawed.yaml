scenario: the whole node of the primary freezes and thaws after its lease
about: >-
  Server, agent and guardian freeze and resume together, as in a virtual machine that is migrated.
  The server may accept a write in the 0.1 s or so until the guardian has found its processes.
incident: https://github.com/patroni/patroni/pull/3453
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - pause: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 10s
  - after: 2s
    resume: the-paused
promises:
  writes-out: { at-most: 25s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
expected:
  any:
    may-break: [leaders-at-once, writes-misrouted, acknowledged-writes-lost]
    because: Whichever of the processes the kernel runs first after the thaw is a matter of chance.
