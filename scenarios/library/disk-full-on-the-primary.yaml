scenario: the disk of the primary is full
about: >-
  The primary's data directory has no free space. The server answers and passes the proxy's health
  checks, but no table can grow. The replicas have free space.
incident: https://github.com/patroni/patroni/issues/1732
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - fill-disk: leader
    for: 20s
  - wait: 20s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 10s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: writes-out
    because: >-
      Patroni does not check free disk space; while its server answers it keeps the key, and the
      outage lasts as long as the disk is full.
