scenario: 'a new leader loses the store at once: acknowledged-writes-lost broken'
about: >-
  Written for this mistake; with seed 1 in simulation the former leader returns without the commits
  of its successor. With a third node, those commits would wait for a standby.
environment: {based-on: three-nodes-quorum, nodes: 2}
first-leader: node1
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
steps:
- {power-off: node1}
- await: {leader: another-node}
  within: 10s
- cut: {between: node2, and: every-dcs-member, by: silence}
- {after: 2s, power-off: node2}
- {start: node1}
- {wait: 20s}
promises:
  acknowledged-writes-lost: {exactly: 0}
