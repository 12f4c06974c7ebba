scenario: "canary: one query takes the memory of the node"
about: The kernel kills its backend.
environment: { based-on: three-nodes, nodes: 1, store: { members: 1 } }
workload: { writes: 50/s }
steps:
  - limit-memory: { member: node1, spare: 128MB }
  - exec: { on: node1, run: "psql -c \"SELECT length(repeat('x', 900000000))\" 2>&1 | grep closed" }
  - expect: { writes: flowing }
    within: 60s
promises:
  availability: { at-least: 100% }
expected:
  any:
    breaks: availability
    because: The postmaster ends all other sessions too.
