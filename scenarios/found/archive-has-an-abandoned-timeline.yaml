scenario: a standby is promoted in maintenance mode, and its abandoned timeline stays in the archive
about: >-
  After its rewind, recovery would select that timeline again as the newest one, and could never
  stream from the leader.
environment: { based-on: three-nodes, archive: on }
first-leader: node1
needs: [reference-agent]
workload: { writes: 50/s }
steps:
  - maintenance: on
  - { after: 2s, promote-server: node3 }
  - { after: 5s, maintenance: off }
  - wait: 10s
  - expect: { streaming: 2 }
    within: 40s
  - restart-server: node3
  - expect: { streaming: 2 }
    within: 40s
promises:
  every-node-streams-again: { within: 60s }
allow: split-brain
