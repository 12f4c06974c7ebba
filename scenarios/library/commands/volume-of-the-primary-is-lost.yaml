scenario: the primary's volume is lost
about: >-
  The primary returns with an empty disk before its leader key has expired. It must not found a
  new cluster or keep the key: the synchronous standby takes over with every row.
environment: three-nodes-synchronous
needs: [synchronous-mode]
workload: { writes: 100/s }
steps:
  - wipe: leader
  - start: the-wiped
  - expect: { leader: another-node }
    within: 40s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
