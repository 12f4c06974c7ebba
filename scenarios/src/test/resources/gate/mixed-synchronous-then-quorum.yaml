scenario: each agent takes over by the key `sync` that the other has written
environment:
  based-on: three-nodes-mixed
  replication: { mode: synchronous }
  agent: { retry-timeout: 9s }
workload: { writes: 100/s, reads: 50/s }
settle: 2m
steps:
  # Without node2, the two agents can only replace each other.
  - stop: node2
  - expect: { leader: [node1, node3] }
    within: 2m
  - exec: { on: leader, run: patronictl list | grep -c 'Sync Standby.*streaming', result: "1" }
    within: 2m
  - remember: { first: leader }
  - stop: $first
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
  - start: $first
  - exec: { on: leader, run: patronictl list | grep -c 'Sync Standby.*streaming', result: "1" }
    within: 2m
  - remember: { second: leader }
  - stop: $second
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
  - start: $second
  - start: node2
  - expect: { streaming: 2 }
    within: 2m
  - reconfigure: { synchronous_mode: quorum }
  - exec: { on: leader, run: patronictl list | grep -c 'Quorum Standby.*streaming', result: "2" }
    within: 2m
  - remember: { third: leader }
  - stop: $third
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
  - start: $third
  - exec: { on: leader, run: patronictl list | grep -c 'Quorum Standby.*streaming', result: "2" }
    within: 2m
  - stop: leader
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
promises:
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 2m }
