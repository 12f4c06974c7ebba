scenario: a switchover with 2 GB of data, while idle
about: A measurement for docs/figures.md.
environment: { based-on: three-nodes-synchronous, storage: block, disk: 6GB, data: { size: 2GB } }
workload: { writes: 50/s }
warm-up: 3s
settle: 5m
steps:
  - switchover: {}
  - after: 2s
    expect: { writes: flowing }
    within: 2m
promises:
  writes-out: { at-most: 2m }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 5m }
