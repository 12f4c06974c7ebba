scenario: 'standbys return while commits do not wait: acknowledged-writes-lost broken'
about: Written for this mistake; with seed 1 in simulation a standby is promoted that confirmed nothing.
environment: three-nodes-synchronous
workload: {writes: 50/s}
warm-up: 2s
settle: 2m
steps:
- cut: {between: leader, and: every-replica, services: postgresql, by: refusal}
  for: 4s
- {after: 3s, pause: {checkpointer: leader}}
- after: 5s
  cut: {between: leader, and: [every-replica, every-dcs-member], by: silence}
- {wait: 12s}
promises:
  acknowledged-writes-lost: {exactly: 0}
