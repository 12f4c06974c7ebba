scenario: replicas log in at a server that is gone, and get no answer
about: >-
  The leader's server hangs, so its replicas reconnect; then it is killed while no packet passes,
  and the reset is lost. PostgreSQL's WAL receiver has no time limit for a login: without keep-alive
  probes it waits for hours. Found by `soak` in the reference agent (seed 42000), which now enables
  such probes in primary_conninfo.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - reconfigure: { ttl: 90 }
  - after: 3s
    pause: { agent: leader }
    for: 26s
  - pause: { server: first-leader }
    for: 19s
  - after: 13s
    cut: { between: first-leader, and: every-node, services: postgresql, by: silence }
    for: 6s
  - after: 1s
    kill: { server: first-leader }
  - wait: 12s
promises:
  every-node-streams-again: { within: 60s }
