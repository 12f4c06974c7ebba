scenario: an unacknowledged commit becomes visible after a crash, and is lost with its node
about: >-
  Commits wait for a synchronous standby that is cut off, and so is the store, so that the standby
  stays in the key `sync`. A process of the server crashes and the server recovers: the commits that
  it had flushed are visible now, though they were never acknowledged. Then the node dies, and the
  standby, which has every acknowledged commit, takes over without those. PostgreSQL promises no
  more (documentation, 26.2.8, Synchronous Replication). No agent can prevent it, so the promise is
  expected to break; `unacknowledged-reads: ignored` excludes such reads. Found by `explore` in
  simulation, and then seen in containers under both agents.
environment: three-nodes-synchronous
workload: { writes: 20/s, registers: 300/s, register-keys: 6 }
steps:
  - cut: { between: leader, and: every-node, services: postgresql, by: silence }
    for: 6s
  - cut: { between: leader, and: every-dcs-member, by: silence }
    for: 6s
  - after: 1s
    kill: { backend-of: leader }
  - after: 1500ms
    power-off: leader
    for: 20s
  - wait: 22s
promises:
  registers-linearizable: { limit: 30s }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  any:
    may-break: registers-linearizable
    because: >-
      PostgreSQL shows a commit that waits for its standby once a crash has ended the wait. If the
      standby had received all of them when it was cut off, and only its replies were lost, nothing
      is lost.
