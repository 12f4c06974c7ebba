scenario: 'found by seed 40: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 40 in simulation: 583 acknowledged writes
  are missing on node2, acknowledged from 9.636 s to 20.615 s by node3, the first 10985 ms before kill
  node3. The evidence does not show which part failed. In force elsewhere: `cut link node2->node3:5432,
  link node3->node2:5432`.'
environment:
  based-on: three-nodes
  replication: {maximum-lag-on-failover: 4KB}
  agent:
    tags:
      node2: {failover_priority: 2}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- remember: {late: any-replica}
- schedule:
    switchover: {to: $late}
    in: 1d
  background: true
- after: 222ms
  cut: {between: leader, and: $late, services: postgresql, by: stall}
- {after: 11s, kill: leader}
- {wait: 35s}
promises:
  acknowledged-writes-lost: {at-most: 200}
