scenario: 'found by seed 584: leader-when-possible broken'
about: 'Generated and shortened by `ordeal explore`; with seed 586 in simulation: No primary ran from
  15.274 s to 48.274 s, although node1 could have led: sync lists it, and the listed standbys that run
  have every acknowledged write. Failed part: the agents of node1, node3; the leader key stayed free,
  although the store accepted writes (under `foreign-receiver` and `cut`). The run has no log of it. In
  force elsewhere: `power-off node2`.'
environment:
  based-on: three-nodes-quorum
  agent:
    tags:
      node3: {nofailover: true, sync_priority: 2}
workload: {writes: 50/s, reads: 20/s, long-sessions: 3}
warm-up: 2s
settle: 2m
missing-target: skip
steps:
- {power-off: leader}
- {wait: 35s}
promises:
  leader-when-possible: {within: 25s}
