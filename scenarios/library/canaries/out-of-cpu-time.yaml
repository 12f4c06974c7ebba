scenario: "canary: a restart with a tenth of a CPU"
about: Without the limit, the server is back in less than a second. The long `ttl` keeps the agent from stopping it first.
# The commands that kill the server share its limit. Few health checks and writes leave them enough CPU time.
environment:
  based-on: three-nodes
  nodes: 1
  store: { members: 1 }
  proxy: { check-interval: 2s, fall: 10 }
  agent: { ttl: 60s, loop-wait: 1s, retry-timeout: 20s }
workload: { writes: 10/s }
steps:
  - limit-cpu: { member: node1, to: 10% }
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
