scenario: a half-dead switch between two members of etcd
about: >-
  Two members cannot reach each other, but both reach the third. Without pre-vote elections repeat
  for hours; the database should not notice.
incident: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
environment: three-nodes
needs: [replicated-store]
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: dcs-leader, and: dcs-follower, services: dcs-peers, by: silence }
    for: 20s
  - wait: 20s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  leader-changes: { at-most: 0 }
expected:
  reference-on-consul:
    may-break: [writes-out, leader-changes]
    because: >-
      Consul 1.8 has no pre-vote, so the server that was cut off forces an election when it returns.
      That takes about 3 s, in which a primary with a ttl of 5 s may have to demote itself.
