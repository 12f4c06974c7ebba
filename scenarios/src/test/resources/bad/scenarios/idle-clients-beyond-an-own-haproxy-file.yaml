scenario: x
environment: low-maxconn.yml
workload: { idle-clients: 150 }
steps:
  - kill: leader
promises:
  clients-served-again: { within: 5s }
