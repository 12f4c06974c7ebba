scenario: a switchover fails requests if nothing holds them back
about: The pooler keeps running during the switchover, and is killed later. The requests of both times fail.
environment: { based-on: three-nodes-pooler, pooler: { pause: off } }
needs: pooler
workload: { writes: 200/s }
steps:
  - switchover: {}
  - expect: { writes: flowing }
    within: 30s
  - kill: pooler
    for: 2s
  - after: 2s
    expect: { writes: flowing }
    within: 30s
promises:
  requests-failed: { exactly: 0 }
  longest-pause: { at-most: 1s }
  total-downtime: { at-most: 1s }
expected:
  any:
    breaks: [requests-failed, longest-pause, total-downtime]
    because: Nothing pauses the pooler, and it is then down for two seconds.
