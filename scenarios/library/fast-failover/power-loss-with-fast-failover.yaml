scenario: the primary loses power, and the standbys do not wait for its lease
about: >-
  With a ttl of 30 s, the standbys vote and promote one of them in about a second.
environment: three-nodes-fast-failover
needs: [synchronous-mode, fast-failover]
workload: { writes: 200/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 45s
  - expect: { writes: flowing }
    within: 10s
  - after: 1s
    start: the-powered-off
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: writes-out
    because: Patroni ignores fast_failover and waits for the lease.
