scenario: a case
environment: three-nodes
workload:
  application: { rate: 10/s, service: shop, port: 8080, request: { path: "/${NUMBER}" } }
steps:
  - kill: leader
promises:
  application-writes-lost: { exactly: 0 }
