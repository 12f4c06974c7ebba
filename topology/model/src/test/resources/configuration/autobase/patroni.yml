---
scope: postgres-cluster
name: pgnode01
namespace: /service

log:
  level: INFO
  dir: /var/log/patroni

restapi:
  listen: 0.0.0.0:8008
  connect_address: 198.18.0.31:8008
  authentication:
    username: patroni
    password: "not-to-be-copied"

etcd3:
  hosts: 198.18.0.31:2379,198.18.0.32:2379,198.18.0.33:2379

bootstrap:
  method: initdb
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 1048576
    master_start_timeout: 300
    synchronous_mode: true
    synchronous_mode_strict: false
    synchronous_node_count: 1
    failsafe_mode: true
    postgresql:
      use_pg_rewind: true
      use_slots: true
      parameters:
        max_connections: "500"
        superuser_reserved_connections: "5"
        shared_buffers: "8039MB"
        effective_cache_size: "24118MB"
        huge_pages: "try"
        wal_level: "logical"
        max_wal_size: "8GB"
        wal_keep_size: "4GB"
        archive_mode: "on"
        archive_command: "pgbackrest --stanza=main archive-push %p"
        hot_standby_feedback: "on"
        shared_preload_libraries: "pg_stat_statements,auto_explain"
        pg_stat_statements.max: "10000"
        auto_explain.log_min_duration: "10s"
        password_encryption: "scram-sha-256"
    slots:
      debezium:
        type: logical
        plugin: wal2json
        database: shop
  initdb:
    - encoding: UTF8
    - data-checksums

postgresql:
  listen: 0.0.0.0:5432
  connect_address: 198.18.0.31:5432
  data_dir: /var/lib/postgresql/18/main
  bin_dir: /usr/lib/postgresql/18/bin
  pgpass: /var/lib/postgresql/.pgpass_patroni
  authentication:
    replication: { username: replicator, password: "not-to-be-copied" }
    superuser: { username: postgres, password: "not-to-be-copied" }
  parameters:
    unix_socket_directories: /var/run/postgresql
  remove_data_directory_on_rewind_failure: false
  remove_data_directory_on_diverged_timelines: false
  create_replica_methods:
    - basebackup
  basebackup:
    max-rate: '100M'

watchdog:
  mode: automatic
  device: /dev/watchdog
  safety_margin: 5

tags:
  nosync: false
  noloadbalance: false
  nofailover: false
  clonefrom: false
