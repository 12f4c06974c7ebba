scenario: the keys of a cluster are deleted just after its primary has died
about: >-
  Only replicas are left, and the store has neither a leader nor a cluster. Found by `explore` in
  the reference agent, whose replicas waited forever for a primary elsewhere. A replica that has
  seen this cluster with a leader now initializes its keys again, and waits for a `ttl` before it
  becomes the leader. Patroni 4.1.5 held the promises too.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - kill: leader
    for: 60s
  - after: 500ms
    delete-keys: all
  - expect: { leader: another-node }
    within: 30s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
