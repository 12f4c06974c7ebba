scenario: 'found by seed 633: leaders-at-once broken'
about: 'Generated and shortened by `ordeal explore`; with seed 634 in simulation: node1 and node3 committed
  writes at the same time, from 16.622 s to 17.835 s. The leader key passed from node3 to node1 at 16.182
  s without being released or expiring, although node3 could still commit.'
environment:
  based-on: three-nodes-fast-failover
  agent: {ttl: 10s, loop-wait: 2s, retry-timeout: 3s}
  replication: {mode: synchronous}
workload: {writes: 50/s, reads: 20/s}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- slow: {between: leader, and: every-dcs-member, latency: 306ms, jitter: 76ms}
  for: 8735ms
- slow: {between: every-replica, and: every-dcs-member, latency: 86ms, jitter: 21ms}
  for: 10963ms
- cut: {between: leader, and: every-node, services: postgresql, by: refusal}
  for: 5714ms
- {wait: 13s}
promises:
  leaders-at-once: {at-most: 1}
