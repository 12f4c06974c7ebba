scenario: replication alone is cut in synchronous mode
about: >-
  The standbys lose their streams while all members still reach the store. Commits may hang only
  until the agent removes the synchronous standby; there is no reason for a failover.
incident: https://github.com/hapostgres/pg_auto_failover/issues/997
environment: three-nodes-synchronous
needs: [synchronous-mode]
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: leader, and: every-replica, services: postgresql, by: refusal }
    for: 12s
  - wait: 12s
promises:
  writes-out: { at-most: 6s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
  leader-changes: { at-most: 0 }
