scenario: 'found by seed 5: acknowledged-writes-lost broken'
about: 'Generated and shortened by `ordeal explore`; with seed 7 in simulation: 133 acknowledged writes
  are missing on node3, acknowledged from 9.748 s to 12.247 s by node2, the first 226 ms before cut 3
  links of node2.'
environment:
  based-on: three-nodes-fast-failover
  agent:
    ttl: 10s
    loop-wait: 2s
    retry-timeout: 3s
    configuration:
      slots:
        backup: {type: physical}
      postgresql: {remove_data_directory_on_rewind_failure: true}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- remember: {old: leader, voter: any-replica}
- cut: {between: $old, and: $voter, services: postgresql, by: stall}
  for: 1700ms
- after: 239ms
  cut: {between: $old, and: every-dcs-member, services: dcs, by: silence}
  for: 1900ms
- {wait: 15s}
promises:
  acknowledged-writes-lost: {exactly: 0}
