scenario: a case
environment: three-nodes
workload:
  application:
    rate: 10/s
    image: shop
    port: 8080
    request: { method: POST, path: /orders, body: "${NUMBR}" }
    read-back: select number from orders
steps:
  - kill: leader
promises:
  application-writes-lost: { exactly: 0 }
