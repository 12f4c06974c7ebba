scenario: the primary's server freezes
about: >-
  Postmaster and backends freeze, as on storage that hangs: the kernel accepts connections, but they
  are never answered. The agent is healthy, so its lease does not reveal the failure.
incident: https://github.com/patroni/patroni/issues/1371
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - pause: { server: leader }
  - expect: { leader: another-node }
    within: 40s
  - after: 2s
    resume: the-paused
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    may-break: leaders-at-once
    because: >-
      Patroni cannot stop a frozen server. When the server resumes, it accepts writes at the same
      time as the new leader until Patroni has stopped it.
  patroni-on-zookeeper:
    breaks: [story, writes-out]
    because: >-
      Patroni's cycle hangs on the frozen server, while a thread of its ZooKeeper client keeps the
      session alive. The leader key never expires.
