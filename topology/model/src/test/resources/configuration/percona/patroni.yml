namespace: percona_lab
scope: cluster_1
name: node1

restapi:
    listen: 0.0.0.0:8008
    connect_address: 198.18.0.51:8008

etcd3:
    host: 198.18.0.51:2379

bootstrap:
  dcs:
      ttl: 30
      loop_wait: 10
      retry_timeout: 10
      maximum_lag_on_failover: 1048576

      postgresql:
          use_pg_rewind: true
          use_slots: true
          parameters:
              wal_level: replica
              hot_standby: "on"
              wal_keep_segments: 10
              max_wal_senders: 5
              max_replication_slots: 10
              wal_log_hints: "on"
              logging_collector: 'on'
              max_wal_size: '10GB'
              archive_mode: "on"
              archive_timeout: 600s
              archive_command: "cp -f %p /home/postgres/archived/%f"

postgresql:
    cluster_name: cluster_1
    listen: 0.0.0.0:5432
    connect_address: 198.18.0.51:5432
    data_dir: /var/lib/postgresql/18/main
    bin_dir: /usr/lib/postgresql/18/bin
    pgpass: /tmp/pgpass0
    authentication:
        replication: { username: replicator, password: not-to-be-copied }
        superuser: { username: postgres, password: not-to-be-copied }
    create_replica_methods:
        - basebackup
    basebackup:
        checkpoint: 'fast'

watchdog:
    mode: required
    device: /dev/watchdog
