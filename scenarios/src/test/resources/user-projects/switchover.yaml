scenario: a planned switchover in a user's project
about: The request goes to the agents' own REST API, with the login of the environment file.
environment: three-nodes
workload: { writes: 100/s }
settle: 2m
steps:
  - switchover: { to: any-replica }
  - expect: { leader: another-node }
    within: 2m
  - expect: { writes: flowing }
    within: 2m
promises:
  writes-out: { at-most: 2m }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 2m }
  false-failovers: { at-most: 0 }
