scenario: the certificate of the primary expires
about: >-
  Open connections outlast a certificate, so the leader keeps its key and nothing fails over. The
  damage shows at the next handshake, here after the proxy has restarted: its checks fail, and no
  write is served until the certificate is replaced.
environment: { based-on: three-nodes, security: on }
needs: [security]
workload: { writes: 100/s, reads: 50/s }
steps:
  - expire-certificate: { member: leader, in: 3s }
  - after: 5s
    restart: { member: proxy, down-for: 100ms }
  - after: 2s
    expect: { writes: stopped }
    within: 10s
  - heal: everything
  - expect: { writes: flowing }
    within: 10s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
