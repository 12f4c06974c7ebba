objective: with fast failover, writes are back within 2 s of the primary's power loss
environment: three-nodes-fast-failover
scenarios: [fast-failover/power-loss-with-fast-failover]
promises:
  writes-out: { at-most: 2s, in: 95% }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
confidence: 95%
valid-for: 90d
