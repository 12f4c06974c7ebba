scenario: long queries hold up replay on both standbys, and the primary loses power
about: >-
  One standby must finish its replay to be promoted. In strict mode the other must finish it too,
  or it cannot follow the new primary and confirm its commits.
environment:
  based-on: three-nodes-synchronous
  store: { members: 1 }
  replication: { mode: strict }
  agent: { ttl: 10s }
  postgresql: { parameters: { max_standby_streaming_delay: 15min, max_standby_archive_delay: 15min } }
needs: [strict-mode]
workload: { writes: 20/s }
steps:
  - sql: { on: leader, run: ["create table report as select generate_series(1, 1000) n"] }
  - after: 1s
    exec: { on: every-replica, run: "psql -c 'select count(*), pg_sleep(600) from report'; sleep 600" }
    background: on
  - after: 1s
    sql: { on: leader, run: [update report set n = n + 1, vacuum report, alter table report add note text] }
  - after: 1s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 30s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni:
    breaks: story
    inconclusive: acknowledged-writes-lost
    because: >-
      Under Patroni 4.1.5 the promotion waits for the query. The new leader is still in recovery
      at the end of the run, so its rows cannot show whether a commit was lost.
