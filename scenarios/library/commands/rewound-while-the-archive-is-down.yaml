scenario: a former primary is rewound while it cannot reach the archive
about: >-
  Its successor does not archive the segments that it received as a standby. Unless the former
  primary keeps them until the archive is back, point-in-time recovery cannot cross the failover.
environment: { based-on: three-nodes-quorum, archive: on, store: { members: 1 }, agent: { ttl: 10s } }
needs: [synchronous-mode, archive]
first-leader: node1
offset: none
workload: { writes: 20/s }
steps:
  - sql: { on: node1, run: [create table marks (n int), select pg_switch_wal()] }
  - after: 2s
    cut-archive: { node: node1, by: refusal }
  - sql: { on: node1, run: [insert into marks values (1), select pg_switch_wal(), insert into marks values (2), select pg_switch_wal(), insert into marks values (3)] }
  - after: 1s
    cut: { between: node1, and: every-replica, services: postgresql, by: silence }
    for: 5s
  - after: 500ms
    power-off: node1
  - expect: { leader: another-node }
    within: 45s
  - after: 1s
    start: node1
  - expect: { streaming: 2 }
    within: 40s
  - heal: everything
  - sql: { on: leader, run: [select pg_switch_wal(), checkpoint] }
  # The agent retries at least once a minute.
  - after: 70s
    exec:
      on: leader
      run: |
        ls /var/lib/wal-archive
        numbers=$(ls /var/lib/wal-archive | grep -E '^[0-9A-F]{24}\.gz$' | cut -c17-24 | sort -u)
        first=$(echo "$numbers" | head -1); last=$(echo "$numbers" | tail -1)
        test $(echo "$numbers" | wc -l) -eq $((0x$last - 0x$first + 1))
promises:
  acknowledged-writes-lost: { exactly: 0 }
