scenario: the clock of the primary steps back by two hours
about: >-
  As when a time service corrects a clock that was wrong for long. An agent that times its cycles by
  the wall clock sleeps until that has caught up, and does not renew its lease meanwhile.
incident: https://github.com/patroni/patroni/issues/3560
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - skew: { node: leader, offset: -2h }
    for: 32s
  - wait: 34s
  - expect: { leader: the-same-node }
    within: 2s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    may-break: [story, writes-out, leaders-at-once, writes-misrouted, acknowledged-writes-lost]
    inconclusive: writes-misrouted
    because: >-
      Patroni 4.1.5 plans its next cycle by the wall clock: it sleeps until the expiry of its own
      key wakes it. For some tenths of a second its server takes writes without the key, and either
      node may take it then. If the old leader does, its writes may have come after that.
  patroni-on-consul:
    breaks: story
    may-break: [writes-out, leaders-at-once, writes-misrouted, acknowledged-writes-lost, every-node-streams-again]
    inconclusive: [writes-misrouted, acknowledged-writes-lost, every-node-streams-again]
    because: >-
      Patroni 4.1.5 plans its next cycle by the wall clock, and on Consul the expiry of its key does
      not wake it. Its server stays primary without the key, so the replicas do not take over.
