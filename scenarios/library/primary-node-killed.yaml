scenario: the node of the primary is killed
about: >-
  The machine is alive and refuses connections at once; the lease must still expire. Clients must
  not lose further seconds in the proxy once there is a new leader.
incident: https://github.com/psycopg/psycopg2/issues/985
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 10s
promises:
  writes-out: { at-most: 27s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { at-most: 100 }
  every-node-streams-again: { within: 60s }
  false-failovers: { at-most: 0 }
