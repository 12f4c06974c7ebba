scenario: "canary: a node runs out of memory, and then of CPU time"
about: The kernel kills a backend, and crash recovery gets a tenth of a CPU.
environment: { based-on: three-nodes, nodes: 1, store: { members: 1 } }
workload: { writes: 50/s }
steps:
  - limit-memory: { member: node1, spare: 64MB }
  - sql: { on: node1, run: 'CREATE TABLE filler AS SELECT generate_series(1, 200000)' }
  - limit-cpu: { member: node1, to: 10% }
  - exec: { on: node1, run: "psql -c \"SELECT length(repeat('x', 900000000))\" 2>&1 | grep closed", limit: 2m }
  - expect: { writes: flowing }
    within: 90s
promises:
  writes-out: { at-most: 1s }
expected:
  any:
    breaks: writes-out
    because: With a whole CPU, the recovery would take a fraction of that time.
