scenario: a snapshot names a former leader that was cut off from the store in the meantime
about: >-
  The leader loses the store and steps down. Its successor accepts writes and loses power, and the
  store is restored to its state before. The former leader saw only an outage, was promoted, and lost
  those writes. It must learn of its successor from that node's agent. Found by `explore` in the
  reference agent.
environment: { based-on: three-nodes-quorum, nodes: 2 }
workload: { writes: 50/s }
steps:
  - store-snapshot: take
  - cut: { between: leader, and: every-dcs-member, by: refusal }
    for: 22s
  - expect: { leader: another-node }
    within: 12s
  - wait: 6s
  - power-off: leader
    for: 30s
  - store-snapshot: restore
  - wait: 30s
  - expect: { writes: flowing }
    within: 60s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
