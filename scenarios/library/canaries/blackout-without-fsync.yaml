scenario: "canary: a blackout with fsync off"
about: >-
  The standby has confirmed each commit, but no node has written it to its disk.
environment:
  based-on: three-nodes-synchronous
  storage: block
  postgresql: { parameters: { fsync: off } }
needs: [block-storage]
workload: { writes: 100/s }
steps:
  - power-off: [every-node, every-dcs-member]
  - after: 2s
    start: the-powered-off
  - expect: { writes: flowing }
    within: 90s
promises:
  acknowledged-writes-lost: { exactly: 0 }
expected:
  any:
    breaks: acknowledged-writes-lost
    because: With fsync off, commits are only in the page cache.
