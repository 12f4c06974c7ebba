scenario: a role setting keeps only the superuser from logging in
about: >-
  The setting is replicated, so every node reports the same fault and none could do better. The
  leader stays available to the application, also after a restart of its agent.
environment: { based-on: three-nodes, nodes: 2, store: { members: 1 }, agent: { ttl: 10s } }
workload: { writes: 20/s }
steps:
  - exec:
      on: leader
      fault: on
      run: psql -c "alter role postgres set session_preload_libraries = 'not_installed'"
      undo: PGOPTIONS='-c session_preload_libraries=' psql -c 'alter role postgres reset session_preload_libraries'
  - after: 25s
    expect: { writes: flowing }
    within: 2s
  - kill: { agent: leader }
    for: 100ms
  - after: 10s
    expect: { writes: flowing }
    within: 2s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
