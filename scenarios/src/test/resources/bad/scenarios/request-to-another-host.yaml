scenario: a case
environment: three-nodes
workload:
  application:
    rate: 10/s
    image: shop
    port: 8080
    request: { path: "http://example.org/orders" }
steps:
  - kill: leader
promises:
  leaders-at-once: { at-most: 1 }
