scenario: a replica gets the tag nofailover, and the primary dies
about: The tag takes effect at a reload.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - configure-agent: { node: any-replica, settings: { tags: { nofailover: true }, postgresql: { parameters: { work_mem: 7MB } } } }
  - remember: { other: another-replica }
  - after: 3s
    kill: leader
  - expect: { leader: $other }
    within: 40s
  - start: the-killed
  - expect: { streaming: 2 }
    within: 60s
promises:
  leaders-at-once: { at-most: 1 }
  leader-changes: { exactly: 1 }
