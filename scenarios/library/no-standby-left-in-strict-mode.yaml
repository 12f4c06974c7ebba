scenario: no standby is left in strict synchronous mode
about: >-
  Strict mode never acknowledges a write that only the primary has. When replication to all standbys
  is cut, writes must stop, and resume automatically once a standby is back.
incident: https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst
environment: { based-on: three-nodes-synchronous, replication: { mode: strict } }
needs: [strict-mode]
workload: { writes: 100/s, reads: 50/s, statement-limit: 1s }
steps:
  - cut: { between: leader, and: every-replica, services: postgresql, by: refusal }
  - expect: { writes: stopped }
    within: 5s
  - after: 10s
    heal: the-cut
  - expect: { writes: flowing }
    within: 15s
promises:
  writes-out: { at-most: 25s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
  leader-changes: { at-most: 0 }
