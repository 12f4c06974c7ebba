scenario: "canary: a proxy that only looks whether the port is open"
about: >-
  With a plain TCP check the proxy sends all traffic to every server. A third of the reads go to the
  leader, and writes go to servers that refuse them. When a second node accepts writes, new
  connections write there, and register reads return values from a diverged history.
environment: { based-on: three-nodes, proxy: { check: tcp } }
workload: { writes: 100/s, reads: 100/s, readers: 64, registers: 100/s }
steps:
  - remember: { promoted: any-replica }
  - kill: { agent: $promoted }
  - promote-server: $promoted
  - reset: { between: clients, and: proxy }
  - wait: 4s
promises:
  writes-misrouted: { at-most: 0 }
  reads-misrouted: { at-most: 0 }
  reads-balanced: { within: 10% }
  registers-linearizable: { limit: 30s }
  availability: { at-least: 99% }
allow: split-brain
expected:
  any:
    breaks:
      [writes-misrouted, reads-misrouted, reads-balanced, registers-linearizable, availability]
    because: An open port does not show the role of the server.
