scenario: the primary loses power during maintenance work
about: >-
  The standbys have WAL to replay and queries in its way. The old primary needs crash recovery and a
  rewind, and has segments that it never archived.
environment:
  based-on: three-nodes-synchronous
  agent: { ttl: 10s, retry-timeout: 4s }
  storage: block
  disk: 2GB
  data: { size: 100MB }
  archive: on
needs: [synchronous-mode]
workload:
  writes: 50/s
  background:
    pgbench: { clients: 2, rate: 50/s }
    bulk-load: { rows: 20000 }
    long-query: { lasts: 10s }
    index-build: { pause: 20s }
    vacuum: { pause: 20s }
    checkpoint: { pause: 20s }
    base-backup: { rate: 5MB/s }
warm-up: 8s
settle: 2m
steps:
  - power-off: leader
  - expect: { leader: another-node }
    within: 60s
  - expect: { writes: flowing }
    within: 30s
  - start: the-powered-off
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 40s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 2m }
  data-intact: {}
  replicas-identical: {}
  archive-complete: {}
