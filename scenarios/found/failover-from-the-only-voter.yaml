scenario: a failover is requested from a leader that is the only voter
about: >-
  node3 is promoted by hand during a failover to node1, and takes the leader key. If it handed over
  before node1 streams, node1 would lack its vote, and its own tag would keep it from leading again.
environment:
  based-on: three-nodes-quorum
  agent:
    tags:
      node3: { nofailover: true }
first-leader: node2
workload: { writes: 50/s }
steps:
  - maintenance: on
  - failover: { to: node1 }
    background: true
  - promote-server: node3
promises:
  every-node-streams-again: { within: 60s }
allow: [split-brain, lost-writes]
