scenario: all keys of a cluster are deleted while a REST API does not answer, at the least times
about: >-
  Members that query the unresponsive agent are delayed. The old leader may not yet know that its
  key is gone, and remains primary until its lease expires.
environment: three-nodes-least-times
workload: { writes: 50/s }
steps:
  - delete-keys: all
  - cut: { between: node1, and: every-node, services: rest, by: silence }
    for: 3500ms
  - wait: 5s
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
