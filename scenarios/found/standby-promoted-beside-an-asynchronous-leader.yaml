scenario: a standby of an asynchronous leader is promoted by hand while its agent is frozen
about: >-
  Its commits wait for no standby and are lost later. The guardian kills it within 0.2 s, in which
  clients beside it can still commit.
environment: { based-on: three-nodes, agent: { ttl: 10s } }
workload: { writes: 50/s, beside-nodes: on }
steps:
  - after: 2s
    remember: { standby: any-replica }
  - pause: { agent: $standby }
    for: 8s
  - promote-server: $standby
  - wait: 12s
promises:
  leaders-at-once: { at-most: 2 }
  acknowledged-writes-lost: { at-most: 25 }
  every-node-streams-again: { within: 60s }
