scenario: in failsafe mode the store goes away and comes back
about: >-
  As long as the leader reaches every other agent it remains primary without the store. Clients
  notice neither the outage of the store nor its end.
incident: https://github.com/patroni/patroni/issues/3403
environment: three-nodes-failsafe
needs: [failsafe-mode]
workload: { writes: 100/s, reads: 50/s }
steps:
  - kill: every-dcs-member
  - after: 30s
    start: the-killed
  - wait: 15s
promises:
  writes-out: { at-most: 1s }
  leaders-at-once: { at-most: 1 }
  leader-changes: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
