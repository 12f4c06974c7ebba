scenario: "canary: strict mode needs names"
about: >-
  The standbys lose their connections and cannot look up the primary again.
environment: { based-on: three-nodes-synchronous, replication: { mode: strict } }
needs: [strict-mode]
workload: { writes: 50/s }
steps:
  - cut-dns: every-replica
    for: 6s
  - reset: { between: leader, and: every-replica, services: postgresql }
  - after: 7s
    expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 2s }
expected:
  any:
    breaks: writes-out
    because: Commits wait for a standby until names resolve again.
