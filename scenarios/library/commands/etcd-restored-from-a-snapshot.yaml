scenario: etcd is restored from a snapshot
about: >-
  The store comes back at the same address with older keys and lower revisions. A leader with all
  rows must return without a restart of any agent, and switchovers must work as before.
incident: https://github.com/patroni/patroni/issues/3213
environment: { based-on: three-nodes, store: { members: 1 } }
workload: { writes: 50/s }
steps:
  - exec:
      on: etcd1
      run:
        - etcdctl snapshot save /tmp/snapshot
        - for i in $(seq 60); do etcdctl put /time-passes $i; done
  - switchover: { to: any-replica }
  - expect: { streaming: 2 }
    within: 40s
  - exec:
      on: etcd1
      run:
        - cd /var/lib/etcd
        - etcdctl snapshot restore /tmp/snapshot --data-dir restored $(tr '\0' '\n' </proc/1/cmdline | grep -E '^--(name|initial-cluster|initial-advertise-peer-urls)=')
        - mv data/member old && mv restored/member data/
  - kill: etcd1
  - start: etcd1
  - after: 10s
    expect: { streaming: 2 }
    within: 60s
  - switchover: { to: any-replica }
  - expect: { writes: flowing }
    within: 15s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
