scenario: x
environment: { based-on: three-nodes, proxy: { balance: source } }
workload: { reads: 10/s }
steps:
  - kill: leader
promises:
  reads-distributed: { by: source }
