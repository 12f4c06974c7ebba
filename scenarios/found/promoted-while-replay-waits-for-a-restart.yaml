scenario: a replica is promoted while its replay waits for a restart
about: >-
  The primary restarts with more connections and fails before the agent of the only replica has
  noticed. PostgreSQL ends if it is promoted while replay is paused for a parameter.
environment:
  based-on: three-nodes
  nodes: 2
first-leader: node1
workload: { writes: 50/s }
steps:
  - pause: { agent: node2 }
  - reconfigure: { postgresql.parameters.max_connections: 300 }
  - after: 2s
    restart-server: node1
  - after: 1s
    power-off: node1
  - after: 7s
    resume: node2
  - expect: { leader: node2 }
    within: 20s
  - expect: { writes: flowing }
    within: 40s
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
