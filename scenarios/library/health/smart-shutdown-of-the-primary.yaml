scenario: the primary begins a smart shutdown
about: >-
  After SIGTERM the server refuses new sessions and waits for the open ones, the agent's among
  them. The agent must restart it.
incident: https://github.com/patroni/patroni/issues/1175
environment: { based-on: three-nodes, store: { members: 1 } }
workload: { writes: 50/s }
steps:
  - exec: { on: leader, run: kill -TERM $(server-pid), fault: on }
  - after: 1s
    reset: { between: clients, and: proxy }
  - after: 2s
    expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 20s }
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
