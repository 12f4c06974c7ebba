scenario: the primary loses power while the synchronous standby withdraws
about: >-
  Strict mode, so every acknowledged commit is on node2 or node3. node2 is asked to restart and
  gives up its role; node3 is further away. Both stay reachable when the primary fails.
incident: https://github.com/patroni/patroni/issues/3662
environment:
  based-on: three-nodes
  replication: { mode: strict }
  agent: { tags: { node2: { sync_priority: 2 } } }
first-leader: node1
offset: none
workload: { writes: 50/s }
steps:
  - slow: { between: node1, and: node3, services: postgresql, latency: 800ms }
  - after: 3s
    restart-server: node2
    background: on
  - after: 1500ms
    power-off: node1
  - expect: { leader: another-node }
    within: 30s
promises:
  acknowledged-writes-lost: { exactly: 0 }
  leaders-at-once: { at-most: 1 }
