scenario: an agent is frozen while it restarts its primary, and resumes when another node leads
about: >-
  The leader has stopped its server for a requested restart, and is frozen before it starts it
  again. When it resumes, its lease has long expired and a replica has taken over, but its last
  observation still shows it as the leader. So an agent checks its lease immediately before it
  starts a primary. Found by `explore` in the reference agent, whose server then took writes for
  some milliseconds; one of a hundred simulated runs reaches that moment, hardly any in containers.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - restart-server: leader
    background: true
  - after: 250ms
    pause: { agent: leader }
    for: 30s
  - wait: 32s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: leaders-at-once
    because: >-
      Without a watchdog device nothing stops the server of a frozen Patroni; its documentation says so.
