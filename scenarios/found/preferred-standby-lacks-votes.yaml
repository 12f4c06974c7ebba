scenario: the standby with the higher priority lacks votes
about: >-
  The other voter has lost its data, so only the last leader can be elected. It must not wait for
  the standby. Found by `explore` in the reference agent.
environment: { based-on: three-nodes-quorum, agent: { tags: { node3: { failover_priority: 2 } } } }
first-leader: node1
workload: { writes: 50/s }
steps:
  - power-off: node2
  - stop: node1
    for: 1s
  - wait: 2s
  - expect: { writes: flowing }
    within: 30s
promises:
  acknowledged-writes-lost: { exactly: 0 }
