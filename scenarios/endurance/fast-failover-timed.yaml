scenario: the primary loses power, timed for many trials of fast failover
about: >-
  As power-loss-with-fast-failover, without the random wait of up to a loop_wait, which a fast failover does
  not depend on. Its bound also suits Patroni at its minimum, so that both agents can reuse a cluster.
environment: three-nodes-fast-failover
workload: { writes: 200/s }
offset: none
steps:
  - after: 2s..3s
    power-off: leader
  - expect: { leader: another-node }
    within: 45s
  - expect: { writes: flowing }
    within: 10s
  - after: 1s
    start: the-powered-off
promises:
  writes-out: { at-most: 28s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
