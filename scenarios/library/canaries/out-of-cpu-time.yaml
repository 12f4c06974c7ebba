scenario: "canary: a restart with a twentieth of a CPU"
about: Without the limit, the server is back in less than a second. The long `ttl` keeps the agent from stopping it first.
environment: { based-on: three-nodes, nodes: 1, store: { members: 1 }, agent: { ttl: 60s, loop-wait: 1s, retry-timeout: 20s } }
workload: { writes: 50/s }
steps:
  - limit-cpu: { member: node1, to: 5% }
  - kill: { server: node1 }
  - after: 3s
    heal: everything
  - expect: { writes: flowing }
    within: 60s
promises:
  writes-out: { at-most: 2s }
expected:
  any:
    breaks: writes-out
    because: The agent and the server share too little CPU time.
