scenario: a diverged replica takes no reads
about: >-
  The more advanced replica misses an election, and returns on an abandoned timeline. Rewinds are
  turned off, so it keeps trying to stream. Its health check must fail all that time, and pass again
  after the rewind.
environment: { based-on: three-nodes, replication: { maximum-lag-on-failover: 64MB } }
workload: { writes: 50/s }
steps:
  - reconfigure: { postgresql.use_pg_rewind: false }
  - remember: { behind: any-replica }
  - throttle: { between: $behind, and: leader, services: postgresql, at-most: 1KB/s }
  - remember: { ahead: another-replica }
  - after: 3s
    cut: { between: $ahead, and: everything-else, by: refusal }
  - power-off: leader
  - expect: { leader: $behind }
    within: 40s
  - expect: { writes: flowing }
    within: 20s
  - heal: the-cut
  - exec:
      on: $ahead
      run: bash -c 'exec 3<>/dev/tcp/127.0.0.1/8008; printf "GET /replica HTTP/1.0\r\n\r\n" >&3; head -1 <&3' | cut -d' ' -f2
      result: "503"
    within: 20s
  - exec:
      on: $ahead
      run: |
        for i in $(seq 200); do
          bash -c 'exec 3<>/dev/tcp/127.0.0.1/8008; printf "GET /replica HTTP/1.0\r\n\r\n" >&3; head -1 <&3'
          sleep 0.04
        done | grep -c ' 503 '
      result: "200" # every request
      limit: 60s
  - reconfigure: { postgresql.use_pg_rewind: true }
promises:
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
