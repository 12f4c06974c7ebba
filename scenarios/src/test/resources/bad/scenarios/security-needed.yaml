scenario: x
environment: three-nodes
workload: { writes: 10/s }
steps:
  - rotate-certificate: leader
promises:
  unauthorized-clients-refused: {}
