scenario: a rolling upgrade of the reference agent
about: >-
  Needs the image of .ci/upgrade-test, in which a node changes its build when it restarts after
  /var/lib/ordeal/upgraded was created. While both builds run, the leadership passes in each
  direction by a switchover and by a failover. node3 may not lead, so that the successor is known.
environment: three-nodes-synchronous
first-leader: node1
workload: { writes: 100/s }
steps:
  - exec: { on: every-node, run: grep -q /opt/earlier/ /proc/$(agent-pid)/cmdline }
  - configure-agent: { node: node3, settings: { tags: { nofailover: true, nosync: true } } }
  - exec: { on: node2, run: touch /var/lib/ordeal/upgraded }
  - stop: node2
  - start: node2
  - &steady { expect: { streaming: 2 }, within: 60s }
  - &node2-is-listed
    exec:
      on: etcd1
      run: etcdctl get --prefix /service/ | grep -q '"leader":"node1".*"sync_standby":"[^"]*node2'
    within: 40s
  - exec: { on: node2, run: grep -q /opt/current/ /proc/$(agent-pid)/cmdline }

  - switchover: { to: node2 }
  - { expect: { leader: node2 }, within: 30s }
  - *steady
  - &node1-is-listed
    exec:
      on: etcd1
      run: etcdctl get --prefix /service/ | grep -q '"leader":"node2".*"sync_standby":"[^"]*node1'
    within: 40s
  - switchover: { to: node1 }
  - { expect: { leader: node1 }, within: 30s }
  - *steady
  - *node2-is-listed

  - kill: node1
  - { expect: { leader: node2 }, within: 40s }
  - start: node1
  - *steady
  - *node1-is-listed
  - kill: node2
  - { expect: { leader: node1 }, within: 40s }
  - start: node2
  - *steady

  - exec: { on: every-node, run: touch /var/lib/ordeal/upgraded }
  - stop: node3
  - start: node3
  - *steady
  - *node2-is-listed
  - stop: node1
  - { expect: { leader: another-node }, within: 40s }
  - start: node1
  - *steady
  - exec: { on: every-node, run: grep -q /opt/current/ /proc/$(agent-pid)/cmdline }
promises:
  leaders-at-once: { at-most: 1 }
  leader-changes: { exactly: 5 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
