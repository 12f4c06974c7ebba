scenario: "canary: the standbys cannot reach the primary in strict mode"
about: First their connections lead to an old address; then pg_hba.conf lacks the line for replication.
environment: { based-on: three-nodes-synchronous, replication: { mode: strict } }
needs: [strict-mode]
workload: { writes: 50/s }
steps:
  - change-address: leader
  - expect: { writes: stopped }
    within: 15s
  - after: 2s
    heal: everything
  - expect: { writes: flowing }
    within: 60s
  - configure-agent:
      node: leader
      settings: { postgresql: { pg_hba: [host all all all scram-sha-256, local all all scram-sha-256] } }
  - after: 3s
    reset: { between: leader, and: every-replica, services: postgresql }
  - expect: { writes: stopped }
    within: 15s
  - after: 2s
    heal: everything
  - expect: { writes: flowing }
    within: 60s
promises:
  writes-out: { at-most: 1s }
expected:
  any:
    breaks: writes-out
    because: Commits wait for a standby.
