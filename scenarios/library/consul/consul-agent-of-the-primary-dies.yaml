scenario: Consul's client agent dies on the primary
about: The primary cannot renew its session, although Consul's servers are healthy.
environment: { based-on: three-nodes, store: { kind: consul } }
workload: { writes: 50/s }
steps:
  - kill: { consul-agent: leader }
  - expect: { leader: another-node }
    within: 60s
  - start: the-killed
promises:
  writes-out: { at-most: 40s }
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
