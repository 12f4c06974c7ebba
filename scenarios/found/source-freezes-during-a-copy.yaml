scenario: the primary freezes while a replica copies it
about: >-
  Its connections stay open and its kernel still answers, so no TCP timeout ends the copy. The
  replica has to give it up and copy the new leader.
incident: https://github.com/patroni/patroni/issues/3720
environment:
  based-on: three-nodes
  postgresql: { parameters: { checkpoint_completion_target: 0 } }
needs: reference-agent
first-leader: node1
offset: none
workload: { writes: 20/s }
steps:
  - throttle: { between: node1, and: node3, services: postgresql, at-most: 20KB/s }
  - reinitialize: node3
  - after: 400ms
    pause: node1
  - expect: { leader: node2 }
    within: 20s
  - expect: { streaming: 1 }
    within: 30s
promises:
  every-node-streams-again: { within: 60s }
