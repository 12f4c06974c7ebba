scenario: all certificates are rotated under load
about: >-
  Every member gets a new certificate shortly before its old one expires. The switchover afterwards
  needs new connections, and fails if a process has kept an old certificate.
# Every health check is a TLS handshake, and all members reload at once. The check interval and the
# load leave time for that on two cores.
environment: { based-on: three-nodes, security: on, proxy: { check-interval: 1s } }
needs: [security]
workload: { writes: 30/s, reads: 10/s }
steps:
  - expire-certificate: { member: [every-node, every-dcs-member, proxy], in: 25s }
  - after: 5s
    rotate-certificate: [every-node, every-dcs-member, proxy]
  - after: 22s
    switchover: { to: any-replica }
  - expect: { leader: another-node }
    within: 20s
  - expect: { writes: flowing }
    within: 20s
promises:
  writes-out: { at-most: 8s }
  leader-changes: { exactly: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  unauthorized-clients-refused: {}
  every-node-streams-again: { within: 60s }
