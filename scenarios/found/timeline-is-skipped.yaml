scenario: a promotion is abandoned, and the next one skips its timeline
about: >-
  The promotion of node2 waits for the archive and is aborted. Its timeline number is not used
  again, so the archive needs a history file for it: recovery stops, without an error, at the first
  number that has none.
environment: { based-on: three-nodes, archive: on }
needs: [reference-agent]
first-leader: node1
workload: { writes: 10/s }
steps:
  - cut-archive: { node: node2, by: stall }
    for: 25s
  - after: 1s
    switchover: { to: node2 }
    background: true
  - wait: 25s
promises:
  leaders-at-once: { at-most: 1 }
  archive-complete: {}
