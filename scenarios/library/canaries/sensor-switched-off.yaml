scenario: "canary: the sensor for commits is off"
about: >-
  Without commit probes the number of nodes that took writes is unknown, and the verdict must be
  inconclusive.
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
sensors-off:
  - { sensor: commit, target: any }
steps:
  - kill: { server: leader }
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
expected:
  any:
    inconclusive: leaders-at-once
    because: A sensor that is off has seen nothing.
