scenario: a case
environment: three-nodes
first-leader: node4
workload: { writes: 100/s }
steps:
  - kill: $old
  - remember: { store: dcs-leader }
  - sql: { on: $store, run: select 1 }
  - exec: { on: leader, run: date, result: today }
    background: on
  - exec: { on: leader, run: date }
    for: 3s
  - wipe: proxy
  - cut-archive: { node: leader, by: stall }
promises:
  leaders-at-once: { at-most: 1 }
