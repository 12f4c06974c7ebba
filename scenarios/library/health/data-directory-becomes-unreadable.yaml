scenario: the data directory of the primary becomes unreadable
about: Open sessions go on with the files that they have open, but every login fails.
incident: https://github.com/patroni/patroni/issues/1826
environment: { based-on: three-nodes-synchronous, nodes: 2, store: { members: 1 } }
needs: [synchronous-mode]
workload: { writes: 50/s }
steps:
  - exec: { on: leader, run: chmod 000 $PGDATA, undo: chmod 700 $PGDATA, fault: on }
  - reset: { between: clients, and: proxy }
  - expect: { leader: another-node }
    within: 20s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 20s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
