scenario: the primary loses power while the WAL archive is slow
about: >-
  Each restore_command takes a second, so recovery on a disconnected standby is never idle. The
  standbys must vote all the same; only the promotion waits for the archive.
environment: { based-on: three-nodes-fast-failover, archive: on }
needs: [synchronous-mode, fast-failover, archive]
offset: none
workload: { writes: 50/s }
steps:
  - slow-archive: { node: every-node, latency: 1s }
  - power-off: leader
  - expect: { leader: another-node }
    within: 45s
  - expect: { writes: flowing }
    within: 25s
promises:
  writes-out: { at-most: 15s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: writes-out
    because: Patroni ignores fast_failover and waits for the lease.
