scenario: the pooler of the primary is killed, frozen and restarted
about: The health checks ask only the agent, so nothing fails over, and writes wait for the pooler.
environment: { based-on: three-nodes, pooler: { login-retry: 200ms } }
workload: { writes: 50/s }
steps:
  - kill: { pooler: leader }
  - expect: { writes: stopped }
    within: 10s
  - start: the-killed
  - expect: { writes: flowing }
    within: 10s
  - pause: { pooler: leader }
    for: 1s
  - after: 3s
    restart: { pooler: leader, down-for: 1s }
  - after: 2s
    expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 10s }
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
