scenario: clients ask for more than the machine can do
about: >-
  64 writers and 32 readers request several times the load that two CPUs can handle, for a minute,
  and the primary's agent competes with them for CPU time. Nothing fails, so the leader must not
  change, even at a `ttl` of two seconds.
environment: three-nodes-least-times
workload: { writes: 1500/s, writers: 64, reads: 750/s, readers: 32 }
steps:
  - wait: 60s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  leader-changes: { at-most: 0 }
