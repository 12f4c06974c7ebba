scenario: the archive hangs for the node that is being promoted
about: >-
  Before a promotion PostgreSQL asks the archive for history files. On node2 `restore_command` hangs
  once, as on a dead NFS mount, so that node has the leader key and takes no writes. Another node
  has to take over within `ttl` plus 10 s. Only in containers does the command run: the simulation
  has no archives, and its switchover succeeds.
incident: https://github.com/patroni/patroni/issues/3603
environment: three-nodes
needs: [real-programs]
workload: { writes: 50/s }
steps:
  - switchover: { to: node1 } # so that node2 is not the leader; refused if node1 already is
    background: true
  - after: 8s
    reconfigure:
      postgresql.recovery_conf.restore_command: 'case $(uname -n)%f in *node2*.history) mkdir /tmp/hung && sleep 600;; esac; exit 1'
  - after: 4s
    switchover: { to: node2 }
    background: true
  - wait: 5s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 15s }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: [story, writes-out, every-node-streams-again]
    because: >-
      Patroni 4.1.5 keeps the key on the node whose promotion hangs, and no node takes writes.
