scenario: a replica is reinitialized, and its leader is gone
about: >-
  A reinitialization of a replica is requested while its leader cannot be reached, and the leader
  dies a moment later. In quorum mode the other replica needs the vote of this one. If its data are
  removed before pg_basebackup has a source, no node can become the leader until the dead one is
  back.
environment: three-nodes-quorum
workload: { writes: 50/s }
steps:
  - cut: { between: leader, and: every-node, services: postgresql, by: silence }
    for: 40s
  - reinitialize: any-replica
    background: true
  - after: 1s
    kill: leader
    for: 60s
  - expect: { leader: another-node }
    within: 40s
  - wait: 2s
promises:
  writes-out: { at-most: 45s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: [story, writes-out]
    because: >-
      Patroni 4.1.5 removes the data of a replica before it tries to copy them, and there is no
      leader until the dead one is back.
