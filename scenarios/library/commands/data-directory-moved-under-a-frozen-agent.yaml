scenario: the data directory of the primary is moved while its agent is frozen
about: >-
  PostgreSQL uses relative paths and keeps committing. The guardian must find its processes although
  none of them works in the configured directory any more.
environment: { based-on: three-nodes, nodes: 2, store: { members: 1 } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - pause: { agent: node1 }
  - exec: { on: node1, run: mv $PGDATA $PGDATA.moved }
  - expect: { leader: node2 }
    within: 30s
  - after: 3s
    exec: { on: node1, run: mv $PGDATA.moved $PGDATA }
  - resume: the-paused
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
