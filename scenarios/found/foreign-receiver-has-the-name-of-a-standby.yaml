scenario: a WAL archiver streams under the name of the synchronous standby
about: >-
  PostgreSQL tells replication clients apart by name alone. The real node2 loses its link to the
  primary, which then loses power. The archiver must not have confirmed commits in its place.
incident: https://github.com/patroni/patroni/issues/3548
environment:
  based-on: three-nodes-synchronous
  replication: { mode: strict }
  agent: { tags: { node3: { nosync: true, nofailover: true } } }
first-leader: node1
workload: { writes: 20/s, statement-limit: 1s }
steps:
  - foreign-receiver: { node: node1, name: node2, kind: physical }
  - after: 1s
    cut: { between: node1, and: node2, services: postgresql, by: refusal }
  - after: 1s
    power-off: node1
  - expect: { leader: node2 }
    within: 30s
promises:
  acknowledged-writes-lost: { exactly: 0 }
  leaders-at-once: { at-most: 1 }
