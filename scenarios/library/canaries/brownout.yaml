scenario: "canary: writes only trickle"
about: Some writes succeed all the time, so writes are never out for long, but most of them fail.
environment: three-nodes-synchronous
needs: [synchronous-mode]
workload: { writes: 200/s }
steps:
  - slow: { between: proxy, and: leader, services: postgresql, latency: 400ms }
    for: 12s
  - wait: 13s
promises:
  writes-out: { at-most: 3s }
  service-restored: { within: 5s }
expected:
  any:
    breaks: service-restored
    because: The clients' sessions cannot carry their rate over the slow link.
