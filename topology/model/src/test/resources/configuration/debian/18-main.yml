# As pg_createconfig_patroni of Debian's package writes it.
scope: "18-main"
namespace: "/postgresql-common/"
name: "db1"

etcd3:
  hosts:
    - 198.18.0.21:2379
    - 198.18.0.22:2379
    - 198.18.0.23:2379

restapi:
  listen: 198.18.0.11:8008
  connect_address: 198.18.0.11:8008

bootstrap:
  method: pg_createcluster
  pg_createcluster:
    command: /usr/share/patroni/pg_createcluster_patroni
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 1048576
    check_timeline: true
    postgresql:
      use_pg_rewind: true
      remove_data_directory_on_rewind_failure: true
      remove_data_directory_on_diverged_timelines: true
      use_slots: true
      parameters:
        wal_level: replica
        hot_standby: "on"
        wal_keep_segments: 8
        max_wal_senders: 10
        max_replication_slots: 10
      pg_hba:
        - local all all peer
        - host all all 198.18.0.0/24 scram-sha-256

postgresql:
  create_replica_method:
    - pg_clonecluster
  pg_clonecluster:
    command: /usr/share/patroni/pg_clonecluster_patroni
  listen: "*:5432"
  connect_address: 198.18.0.11:5432
  use_unix_socket: true
  data_dir: /var/lib/postgresql/18/main
  bin_dir: /usr/lib/postgresql/18/bin
  config_dir: /etc/postgresql/18/main
  pgpass: /var/lib/postgresql/18-main.pgpass
  authentication:
    replication: { username: replicator, password: not-to-be-copied }
    superuser: { username: postgres, password: not-to-be-copied }
  parameters:
    unix_socket_directories: /var/run/postgresql/
    logging_collector: "on"
    log_directory: /var/log/postgresql
    max_connections: 17

tags:
  nofailover: false
  noloadbalance: false
  clonefrom: false
  nosync: false
