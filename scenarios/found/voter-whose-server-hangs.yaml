scenario: a quorum member with a hanging server lets a replica lead that lacks acknowledged writes
about: >-
  In quorum mode a replica is cut off for less than a cycle of the agents, so the other one alone
  acknowledges the writes of that time. Then its server hangs, and the leader loses its power. The
  agent beside the hanging server kept reporting its last known position, counted as a voter that
  was not ahead, and the first replica was promoted without those writes. Now an agent whose server
  does not answer reports no position, and a member without a position cannot vote: no node is
  promoted until the server answers again. Found by `explore` in simulation (seed 7328).
environment: three-nodes-quorum
workload: { writes: 50/s }
steps:
  - cut: { between: any-replica, and: every-node, services: postgresql, by: refusal }
    for: 20s
  - after: 400ms
    pause: { server: another-replica }
    for: 12s
  - power-off: leader
    for: 20s
  - wait: 22s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
