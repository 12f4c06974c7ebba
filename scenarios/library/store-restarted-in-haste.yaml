scenario: etcd is restarted member by member, in haste
about: >-
  As store-restarted-member-by-member, but each member has only three seconds before the next one
  goes down. A healthy primary has no reason to step down.
incident: https://github.com/patroni/patroni/issues/3118
environment: three-nodes
needs: [replicated-store]
workload: { writes: 100/s, reads: 50/s }
steps:
  - restart: { member: etcd1, down-for: 2s }
  - after: 3s
    restart: { member: etcd2, down-for: 2s }
  - after: 3s
    restart: { member: etcd3, down-for: 2s }
  - wait: 5s
promises:
  writes-out: { at-most: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 }
  acknowledged-writes-lost: { exactly: 0 }
expected:
  patroni:
    may-break: writes-out
    because: >-
      Whether each retry of Patroni meets a member that is up is a matter of chance; now and then all
      of them fail within retry_timeout, and it demotes itself.
  any-on-zookeeper:
    may-break: writes-out
    because: >-
      A member of ZooKeeper can need longer to start than the pause before the next one goes down.
      The majority is then lost, and the primary has to step down.
  any-on-consul:
    may-break: writes-out
    because: >-
      Consul needs seconds to replace its leader, and the next member goes down meanwhile. The
      primary may have to step down.
