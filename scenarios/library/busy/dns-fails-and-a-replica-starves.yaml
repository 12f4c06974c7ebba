scenario: no node can resolve a name, and a replica has little CPU time
about: >-
  Leases and replication go on over the open connections.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - cut-dns: every-node
  - limit-cpu: { member: any-replica, to: 20% }
  - wait: 12s
promises:
  writes-out: { at-most: 2s }
  leader-changes: { exactly: 0 }
  every-node-streams-again: { within: 30s }
