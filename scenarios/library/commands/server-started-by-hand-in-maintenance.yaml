scenario: the primary is stopped and started with pg_ctl in maintenance mode
about: >-
  The agent must adopt the new postmaster. Otherwise it takes the server for stopped, and neither
  reports nor guards a primary that accepts writes.
environment: { based-on: three-nodes, nodes: 2, store: { members: 1 } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - maintenance: on
  - after: 3s
    exec: { on: node1, fault: on, run: 'pg_ctl stop && sleep 2 && pg_ctl start --log /tmp/server.log' }
  - after: 5s
    maintenance: off
  - after: 5s
    expect: { writes: flowing }
    within: 20s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 30s }
