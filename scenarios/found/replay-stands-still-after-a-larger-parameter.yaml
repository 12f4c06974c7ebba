scenario: replay pauses after max_connections was raised on the leader
about: >-
  max_connections is raised, which needs a restart, and the leader's server is restarted before its
  replicas. A replica that replays the new value pauses its replay (PostgreSQL documentation,
  26.4.3, Hot Standby, Administrator's Overview) while it keeps streaming, so the fault shows only
  at a failover. The reference agent restarts such a replica. Under Patroni 4.1.5 the promise held
  too. Found by half an hour of jitter and restarts in containers.
environment: three-nodes
workload: { writes: 50/s, reads: 20/s }
steps:
  - reconfigure: { postgresql: { parameters: { max_connections: 300 } } }
  - after: 3s
    restart-server: leader
  - after: 8s
    kill: leader
    for: 20s
  - wait: 25s
promises:
  writes-out: { at-most: 45s }
  every-node-streams-again: { within: 60s }
