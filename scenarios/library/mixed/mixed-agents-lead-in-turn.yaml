scenario: the reference agent and Patroni lead in turn
about: >-
  As in a cluster that is migrated from one agent to the other. Switchovers and failovers go in both
  directions; under either agent the other nodes follow, are rewound and stream.
incident: https://github.com/patroni/patroni/issues/3184
environment: three-nodes-mixed
needs: [reference-agent, patroni]
workload: { writes: 100/s, reads: 50/s }
steps:
  - stop: [node1, node2]
  - expect: { leader: node3 }
    within: 40s
  - start: the-stopped
  - expect: { streaming: 2 }
    within: 30s
  - power-off: leader
  - expect: { leader: [node1, node2] }
    within: 40s
  - after: 1s
    start: the-powered-off
  - expect: { streaming: 2 }
    within: 60s
  - switchover: { to: node3 }
  - expect: { leader: node3 }
    within: 40s
  - expect: { streaming: 2 }
    within: 30s
  - switchover: { to: node1 }
  - expect: { leader: node1 }
    within: 40s
  - expect: { streaming: 2 }
    within: 30s
  - power-off: leader
  - expect: { leader: [node2, node3] }
    within: 40s
  - after: 1s
    start: the-powered-off
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
  false-failovers: { at-most: 0 }
