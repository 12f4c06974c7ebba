scenario: all certificates are rotated under load
about: >-
  Every member gets a new certificate shortly before its old one expires. The switchover afterwards
  needs new connections, and fails if a process has kept an old certificate.
environment: { based-on: three-nodes, security: on }
needs: [security]
workload: { writes: 100/s, reads: 50/s }
steps:
  - expire-certificate: { member: [every-node, every-dcs-member, proxy], in: 15s }
  - after: 2s
    rotate-certificate: [every-node, every-dcs-member, proxy]
  - after: 15s
    switchover: { to: any-replica }
  - expect: { leader: another-node }
    within: 20s
promises:
  writes-out: { at-most: 8s }
  leader-changes: { exactly: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  unauthorized-clients-refused: {}
  every-node-streams-again: { within: 60s }
