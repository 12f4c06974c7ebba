scenario: the leader fails while quorum mode becomes synchronous mode
about: >-
  The key sync still has a quorum, and one standby lacks the last commits. It must not be promoted
  without the other's vote only because the setting has changed. Found by reading the reference agent.
environment: three-nodes-quorum
first-leader: node1
workload: { writes: 50/s }
steps:
  - cut: { between: node1, and: node2, services: postgresql, by: stall }
  - after: 1s
    cut: { between: node1, and: every-dcs-member, by: silence }
  - write-key: { key: config, value: '{"ttl": 5, "loop_wait": 1, "retry_timeout": 2, "synchronous_mode": true, "postgresql": {"use_pg_rewind": true}}' }
  - after: 500ms
    power-off: node1
  - after: 1s
    power-off: node3
  - wait: 12s
promises:
  acknowledged-writes-lost: { exactly: 0 }
