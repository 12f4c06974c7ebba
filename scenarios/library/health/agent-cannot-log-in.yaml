scenario: the agent of the primary cannot log in
about: >-
  First all connections are in use, then the agent's password is changed, then pg_hba.conf rejects
  it. Each lasts longer than primary_health_timeout. The node reports the cause and stays the leader.
environment:
  based-on: three-nodes
  nodes: 2
  store: { members: 1 }
  agent: { configuration: { primary_health_timeout: 5 } }
  postgresql: { parameters: { max_connections: 60 } }
workload: { writes: 20/s }
steps:
  - exec:
      on: leader
      run: for i in $(seq 70); do sleep 600 | psql >/dev/null 2>&1 & sleep 0.1; done; wait
    background: on
  - exec:
      on: leader
      run: >-
        bash -c 'exec 3<>/dev/tcp/127.0.0.1/8008; printf "GET /patroni HTTP/1.0\r\n\r\n" >&3; cat <&3'
        | grep 'too many clients'
    within: 20s
  - after: 8s
    heal: everything
  - exec:
      on: leader
      run: >-
        psql -c "create table saved as select rolpassword from pg_authid where rolname = user"
        -c "alter role postgres password '$(hostname)'"
        -c "select pg_terminate_backend(pid) from pg_stat_activity where application_name ~ '^Patroni'"
      undo: >-
        PGPASSWORD=$(hostname) psql -c "update pg_authid set rolpassword = (table saved) where rolname = user"
  - exec:
      on: leader
      run: >-
        bash -c 'exec 3<>/dev/tcp/127.0.0.1/8008; printf "GET /patroni HTTP/1.0\r\n\r\n" >&3; cat <&3'
        | grep 'password authentication failed'
    within: 20s
  - after: 8s
    heal: everything
  - exec:
      on: leader
      run: sed -i '1i host all postgres 127.0.0.1/32 reject' $PGDATA/pg_hba.conf; pg_ctl reload
      undo: sed -i '/32 reject/d' $PGDATA/pg_hba.conf; pg_ctl reload
  - exec:
      on: leader
      run: >-
        bash -c 'exec 3<>/dev/tcp/127.0.0.1/8008; printf "GET /patroni HTTP/1.0\r\n\r\n" >&3; cat <&3'
        | grep 'pg_hba.conf rejects'
    within: 20s
  - after: 8s
    expect: { writes: flowing }
    within: 5s
promises:
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
