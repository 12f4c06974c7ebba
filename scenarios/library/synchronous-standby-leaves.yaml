scenario: the synchronous standby is restarted and stopped on request
about: >-
  Commits wait for it until the last moment, and have to wait for another standby before it goes. So
  its agent announces a restart or stop in its member key, and waits until the leader has removed it
  from the synchronous standbys.
incident: https://github.com/patroni/patroni/issues/3632
environment: three-nodes-synchronous
needs: [synchronous-mode, two-replicas]
workload: { writes: 100/s }
steps:
  - restart-server: synchronous-standby
  - wait: 8s
  - stop: { agent: synchronous-standby }
    for: 5s
  - wait: 8s
promises:
  writes-out: { at-most: 500ms }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
  leader-changes: { at-most: 0 }
