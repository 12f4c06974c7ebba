scenario: servers are restarted and reinitialized under leaders of either agent
about: >-
  First a node with the reference agent is the leader, then one with Patroni. Each time every
  replica is restarted and reinitialized, and then the leader's own server is restarted while it
  keeps the leader key.
incident: https://github.com/patroni/patroni/pull/51
environment: three-nodes-mixed
needs: [reference-agent, patroni]
workload: { writes: 100/s, reads: 50/s }
steps:
  # Refused if node1 is already the leader.
  - switchover: { to: node1 }
    background: on
  - expect: { leader: node1 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  # Patroni refuses a restart until the cycle after its former primary has started.
  - after: 2s
    restart-server: every-replica
  - expect: { streaming: 2 }
    within: 20s
  - reinitialize: every-replica
  - after: 3s
    expect: { streaming: 2 }
    within: 40s
  - restart-server: leader
  - expect: { streaming: 2 }
    within: 20s
  - failover: { to: node3 }
  - expect: { leader: node3 }
    within: 20s
  - expect: { streaming: 2 }
    within: 20s
  # Patroni refuses a restart until the cycle after its former primary has started.
  - after: 2s
    restart-server: every-replica
  - expect: { streaming: 2 }
    within: 20s
  - reinitialize: every-replica
  - after: 3s
    expect: { streaming: 2 }
    within: 40s
  - restart-server: leader
promises:
  writes-out: { at-most: 6s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 2 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 30s }
