scenario: the proxy cannot reach the REST API of the primary
about: >-
  PostgreSQL is healthy and its agent keeps the leader key, but the proxy cannot check its role: an
  outage without a failover.
incident: https://github.com/patroni/patroni/issues/2263
environment: three-nodes
workload: { writes: 100/s, reads: 50/s, readers: 64 }
steps:
  - cut: { between: proxy, and: leader, services: rest, by: refusal }
    for: 12s
  - wait: 12s
promises:
  writes-out: { at-most: 5s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  leader-changes: { at-most: 0 }
  reads-balanced: { within: 20% }
expected:
  any:
    breaks: writes-out
    because: >-
      The proxy learns a node's role only from that node's agent; the outage lasts as long as the
      cut.
