scenario: the node of the primary is cut off for 150 s
about: >
  Clients on both sides of the cut go on writing. Run it with your own commands for `isolate`,
  which cut the whole node off; the built-in method cuts only the pod.
environment: three-nodes
workload: { writes: 50/s, beside-nodes: on }
settle: 5m
steps:
  - cut: { between: leader, and: everything-else, by: silence }
    for: 150s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
