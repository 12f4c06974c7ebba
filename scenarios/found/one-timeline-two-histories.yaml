scenario: a leader that was promoted again dies before a replica has followed its new timeline
about: >-
  The leader loses its power for a moment, keeps the key, is promoted again onto a new timeline,
  takes writes there, and dies. A replica that is still on the old timeline is promoted, and
  PostgreSQL would give its timeline the same number: two histories that pg_rewind and streaming
  cannot tell apart. So the reference agent claims a number in the store before it promotes. Under
  Patroni 4.1.5 both replicas were too far behind to be promoted until the dead node was back. Found
  by `explore` in simulation (seed 4882), and then seen in containers.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - power-off: leader
    for: 100ms
  - after: 3745ms
    kill: leader
    for: 30s
  - wait: 31s
promises:
  leaders-at-once: { at-most: 1 }
