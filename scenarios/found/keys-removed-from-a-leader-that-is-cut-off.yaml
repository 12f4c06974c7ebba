scenario: all keys of a synchronous cluster are deleted while its leader cannot reach the store
about: >-
  The leader stops its server, since it cannot renew its lease, and comes back as a replica. The
  store no longer records which member has every acknowledged write.
environment: three-nodes-synchronous
workload: { writes: 50/s }
steps:
  - delete-keys: all
  - cut: { between: leader, and: every-dcs-member, by: stall }
    for: 8s
  - wait: 12s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
