scenario: two store members lose their volumes, one after the other
about: The first must have rejoined with all keys before the second goes, or the quorum is lost.
environment: three-nodes
needs: [replicated-store]
workload: { writes: 100/s }
steps:
  - wipe: dcs-follower
  - start: the-wiped
  - after: 10s
    wipe: dcs-leader
  - after: 3s
    start: the-wiped
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  writes-out: { at-most: 15s }
