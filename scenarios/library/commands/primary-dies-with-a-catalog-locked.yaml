scenario: the primary loses power while it has pg_authid locked
about: >-
  The open transaction stands for VACUUM FULL. The standbys keep the replayed lock until one of them
  is promoted, and let nobody log in. Their agents have lost their sessions too.
environment: { based-on: three-nodes-quorum, store: { members: 1 }, agent: { ttl: 10s } }
needs: [synchronous-mode]
workload: { writes: 20/s }
steps:
  - exec:
      on: every-replica
      run: >-
        psql -c "do 'begin while not exists (select from pg_locks where relation = 1260 and mode =
        ''AccessExclusiveLock'') loop perform pg_sleep(0.1); end loop; end'"
        -c "select pg_terminate_backend(pid) from pg_stat_get_activity(null) where application_name like 'Patroni%'"
        -c "select pg_sleep(600)"
    background: on
  - after: 2s
    exec: { on: leader, run: "psql -c 'begin; lock pg_authid; select pg_sleep(600)'" }
    background: on
  - after: 2s
    power-off: leader
  - expect: { leader: another-node }
    within: 45s
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni:
    breaks: story
    because: Under Patroni 4.1.5 no standby takes the leader key.
