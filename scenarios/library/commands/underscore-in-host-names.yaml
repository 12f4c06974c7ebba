scenario: host names have an underscore
about: >-
  Container engines give such names to services. The leader is published under one, and the replica
  reaches etcd by another. It must stream from the leader, and take over in a switchover, for which
  the agents call each other.
environment: { based-on: three-nodes, nodes: 2, store: { members: 1 } }
first-leader: node1
workload: { writes: 20/s }
steps:
  - exec:
      on: every-node
      user: root
      run: |
        for host in node1 node2 etcd1; do
          echo "$(getent hosts $host | cut -d' ' -f1 | head -n 1) pg_$host" >>/etc/hosts
        done
  - configure-agent:
      node: node1
      settings: { postgresql: { connect_address: "pg_node1:5432" }, restapi: { connect_address: "pg_node1:8008" } }
  - configure-agent: { node: node2, settings: { restapi: { connect_address: "pg_node2:8008" } } }
  - exec:
      on: node2
      run: |
        echo "etcd3: { hosts: 'pg_etcd1:2379', use_proxies: true }" >/run/ordeal/patroni/zz.yml
        kill -HUP $(agent-pid)
      undo: rm /run/ordeal/patroni/zz.yml; kill -HUP $(agent-pid)
  - sql: { on: node2, run: "select status, sender_host from pg_stat_wal_receiver", result: streaming|pg_node1 }
    within: 25s
  - switchover: { to: node2 }
  - expect: { leader: node2 }
    within: 30s
  - expect: { writes: flowing }
    within: 15s
promises:
  leader-changes: { exactly: 1 }
