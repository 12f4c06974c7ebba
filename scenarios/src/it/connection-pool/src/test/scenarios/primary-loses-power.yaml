scenario: the primary loses power under our connection pool
environment: { based-on: three-nodes-synchronous, route: direct }
first-leader: node1 # the first host of the JDBC URL
workload: { writes: 20/s, application: { rate: 50/s, limit: 2s } }
steps:
  - power-off: leader
  - wait: 20s
promises:
  writes-out: { at-most: 10s }
  service-restored: { within: 10s }
  application-writes-lost: { exactly: 0 }
  application-writes-duplicated: { exactly: 0 }
