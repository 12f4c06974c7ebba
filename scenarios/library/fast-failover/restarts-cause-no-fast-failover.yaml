scenario: restarts and a cut of replication cause no fast failover
about: >-
  The primary answers its standbys, or its agent closes their ballots.
environment: three-nodes-fast-failover
needs: [synchronous-mode, fast-failover]
workload: { writes: 50/s }
steps:
  - kill: { agent: leader }
    for: 1s
  - after: 6s
    restart-server: any-replica
  - after: 2s
    restart-server: leader
  - after: 3s
    kill: { server: leader }
  - after: 5s
    cut: { between: leader, and: every-replica, services: postgresql, by: silence }
    for: 2s
  - wait: 4s
promises:
  leader-changes: { exactly: 0 }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
