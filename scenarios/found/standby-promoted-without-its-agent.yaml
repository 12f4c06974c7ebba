scenario: a standby is promoted by hand while its agent is frozen
about: >-
  Until the guardian kills it, this second primary acknowledges no commit, because a standby already
  has synchronous_standby_names, and no node follows it.
environment: { based-on: three-nodes-quorum, agent: { ttl: 10s } }
workload: { writes: 50/s, beside-nodes: on }
steps:
  - after: 2s
    remember: { standby: any-replica }
  - pause: { agent: $standby }
    for: 5s
  - promote-server: $standby
  - wait: 8s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
