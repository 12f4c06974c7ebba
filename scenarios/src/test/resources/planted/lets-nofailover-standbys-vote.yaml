scenario: 'a standby that may not lead is ahead: leader-when-possible broken'
about: >-
  Only node3 gets the last commits if they may wait for it; with seed 1 in simulation, node2 is then
  never elected.
environment:
  based-on: three-nodes-quorum
  agent:
    tags:
      node3: {nofailover: true, sync_priority: 2}
first-leader: node1
workload: {writes: 50/s}
steps:
- cut: {between: node1, and: node2, services: postgresql, by: silence}
- {after: 300ms, power-off: leader}
- {wait: 35s}
promises:
  leader-when-possible: {within: 25s}
