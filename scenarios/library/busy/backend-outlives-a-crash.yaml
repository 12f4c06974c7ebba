scenario: a backend outlives the crash of its postmaster
about: >-
  It keeps the shared memory, so no new server can start. Under load this happens to a backend that waits
  for a lightweight lock; here it waits for a program.
environment: { based-on: three-nodes, store: { members: 1 } }
workload: { writes: 20/s }
settle: 25s
steps:
  - exec: { on: leader, run: "psql -c \"copy (select) to program 'sleep 300'\" >/dev/null 2>&1 &" }
  - sql: { on: leader, run: "select count(*) from pg_stat_activity where query like 'copy%'", result: "1" }
    within: 10s
  - exec: { on: leader, run: kill -KILL $(server-pid), fault: on }
  - after: 1s
    expect: { writes: flowing }
    within: 60s
promises:
  every-node-streams-again: { within: 20s }
expected:
  patroni:
    breaks: [story, every-node-streams-again]
    because: Patroni 4.1.5 fails over, but does not end the backend, so the node never starts again.
