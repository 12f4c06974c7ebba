scenario: the primary loses power at the least times
about: >-
  As primary-loses-power, with a lease of two seconds. A separate task renews the lease, so it can
  be that short, and replicas react as soon as the leader key expires.
incident: https://github.com/patroni/patroni/issues/759
environment: three-nodes-least-times
workload: { writes: 100/s, reads: 50/s }
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 20s
  - after: 1s
    start: the-powered-off
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
