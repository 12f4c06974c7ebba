scenario: a switchover to a replica on an old timeline is pending when the leader dies
about: >-
  A replica is cut off during a switchover. A switchover to it is requested, and the leader dies
  before it can refuse. The named candidate took part in the election however far it was behind, and
  every write since the first switchover was lost, though another replica had them all. With
  check_timeline, a replica on an old timeline is not eligible even if it was named. Found by
  `explore` in the reference agent, whose leader had refused the request but could not delete it
  from the store.
environment: three-nodes-check-timeline
workload: { writes: 50/s }
steps:
  - cut: { between: any-replica, and: every-node, services: postgresql, by: refusal }
    for: 60s
  - after: 500ms
    switchover: { to: another-replica }
  - after: 9s
    pause: { agent: leader }
    for: 45s
  - after: 100ms
    failover: { to: the-cut }
    background: true
  - wait: 36s
  - expect: { writes: flowing }
    within: 10s
promises:
  leaders-at-once: { at-most: 1 }
  timelines-lost: { at-most: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: [story, leaders-at-once, every-node-streams-again]
    because: >-
      Patroni 4.1.5 promotes the old replica, to a timeline of the number that the frozen agent's
      primary still writes to.
