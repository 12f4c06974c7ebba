scenario: the store goes away in maintenance mode
about: >-
  In maintenance mode the agents do not manage PostgreSQL. A temporary outage of the store must not
  stop a healthy primary.
incident: https://github.com/patroni/patroni/issues/659
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - maintenance: on
  - after: 3s
    kill: every-dcs-member
  - after: 8s
    start: the-killed
  - after: 15s # resuming writes to the store, which must have elected a leader
    maintenance: off
  - wait: 2s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  leader-changes: { at-most: 0 }
expected:
  patroni-on-consul:
    may-break: [writes-out, leader-changes]
    because: >-
      After a restart, Consul can answer Patroni's default reads from a log that it is still
      replaying. Patroni then sees an earlier leader and no maintenance mode, and demotes its primary.
