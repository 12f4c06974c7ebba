scenario: x
environment: three-nodes
workload: { idle-clients: 30000 }
steps:
  - kill: leader
  - reset: { between: clients, and: proxy }
promises:
  clients-served-again: { within: 5s }
