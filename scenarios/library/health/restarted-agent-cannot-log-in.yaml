scenario: the agent of the primary restarts and cannot log in
about: >-
  Its password was changed. The server's files show that it is a primary, so it stays available and
  outlasts primary_start_timeout.
environment:
  based-on: three-nodes
  nodes: 2
  store: { members: 1 }
  agent: { ttl: 10s, configuration: { primary_start_timeout: 5 } }
workload: { writes: 20/s }
steps:
  - exec:
      on: leader
      fault: on
      run: >-
        psql -c "create table saved as select rolpassword from pg_authid where rolname = user"
        -c "alter role postgres password '$(hostname)'"
      undo: >-
        PGPASSWORD=$(hostname) psql -c "update pg_authid set rolpassword = (table saved) where rolname = user"
  - kill: { agent: leader }
    for: 100ms
  - after: 15s
    expect: { writes: flowing }
    within: 2s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
