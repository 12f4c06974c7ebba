scenario: heavy work causes no failover
about: A bulk load, a checkpoint, too many clients, a pause of the agent and a crashed backend.
environment: { based-on: three-nodes-fast-failover, store: { members: 1 } }
needs: [synchronous-mode, fast-failover]
workload: { writes: 100/s }
steps:
  - exec: { on: leader, run: [pgbench -i -q -s 8, pgbench -n -c 40 -T 8, psql -c checkpoint], limit: 90s }
  - exec: { on: leader, run: "for i in $(seq 210); do psql -qAtc 'select pg_sleep(8)' 2>&1 & done | sort | uniq -c", limit: 60s }
  - pause: { agent: leader }
    for: 2s
  - after: 4s
    kill: { backend-of: leader }
  - wait: 5s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
