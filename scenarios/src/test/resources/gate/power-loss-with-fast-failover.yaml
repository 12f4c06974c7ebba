scenario: the standbys replace a primary long before its lease ends
environment:
  based-on: three-nodes-fast-failover
  agent: { ttl: 2m, loop-wait: 1s, configuration: { fast_failover: true, fast_failover_timeout: 2s } }
workload: { writes: 100/s }
settle: 2m
steps:
  - exec: { on: leader, run: patronictl list | grep -c 'Quorum Standby.*streaming', result: "2" }
    within: 2m
  - power-off: leader
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
  - after: 1s
    start: the-powered-off
promises:
  # Half of the lease: only a ballot can end the outage by then.
  writes-out: { at-most: 1m }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 2m }
