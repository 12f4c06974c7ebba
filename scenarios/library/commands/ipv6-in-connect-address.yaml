scenario: the leader's connect_address is an IPv6 address
about: The address is node1's own in IPv4-mapped form, so the network needs no IPv6 routes.
environment: { based-on: three-nodes, nodes: 2, store: { members: 1 } }
first-leader: node1
workload: { writes: 20/s }
steps:
  - exec:
      on: node1
      run: |
        address=::ffff:$(hostname -i | cut -d' ' -f1)
        pg_isready -h $address
        echo "postgresql: { connect_address: '[$address]:5432' }" >/run/ordeal/patroni/z.yml
        kill -HUP $(agent-pid)
      undo: echo '{}' >/run/ordeal/patroni/z.yml; kill -HUP $(agent-pid)
  - sql:
      on: node2
      run: >-
        select (select status from pg_stat_wal_receiver where sender_host like '::ffff:%'),
        current_setting('primary_conninfo') ~ 'host=\S*::ffff:'
      result: streaming|t
    within: 25s
promises:
  leader-changes: { exactly: 0 }
