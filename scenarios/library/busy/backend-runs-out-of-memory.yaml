scenario: the kernel kills a backend for lack of memory
about: >-
  The postmaster ends all sessions and recovers from the crash. That is no reason for a failover.
environment: three-nodes-synchronous
workload: { writes: 50/s }
steps:
  - limit-memory: { member: leader, spare: 128MB }
  - exec:
      on: leader
      run: |
        psql -c "SELECT length(repeat('x', 900000000))" 2>&1 | grep 'closed'
        grep -hs '^oom_kill [1-9]' /sys/fs/cgroup/memory.events /sys/fs/cgroup/memory/memory.oom_control | grep .
    within: 60s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 15s }
  leader-changes: { exactly: 0 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
