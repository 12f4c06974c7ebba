scenario: the agent of the primary is killed and started again at once
about: >-
  A service manager restarts the agent after a crash or an upgrade. The new agent takes over the
  running server: the leader stays, and no write is lost.
incident: https://github.com/zalando/postgres-operator/issues/1725
environment: { based-on: three-nodes, agent: { ttl: 10s } }
# The outage is the start-up time of the agent, which shares the CPUs with the clients.
workload: { writes: 20/s }
steps:
  - kill: { agent: leader }
    for: 300ms
  - wait: 10s
promises:
  writes-out: { at-most: 5s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
