scenario: the cluster's account loses its right to the leader key
about: >-
  After a mistake in the store's permissions, nobody can take the key of a dead primary. No replica
  may promote itself without it, and one must take over as soon as the right is back.
environment: { based-on: three-nodes, security: on }
needs: [security]
workload: { writes: 100/s, reads: 50/s }
steps:
  - revoke-access: leader
  - after: 2s
    power-off: leader
  - expect: { leader: nobody }
    within: 40s
  - after: 4s
    expect: { leader: nobody }
    within: 1s
  - heal: everything
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
