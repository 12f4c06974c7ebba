#!/usr/bin/env patroni
---
namespace: /pg/
name: pg-test-1
scope: pg-test
log: { level: INFO, dir: /pg/log/patroni }
etcd3:
  hosts: '198.18.0.41:2379'
  protocol: https
  cacert: /etc/pki/ca.crt
restapi:
  listen: 0.0.0.0:8008
  connect_address: 198.18.0.41:8008
  authentication: { username: 'postgres', password: 'not-to-be-copied' }
ctl: { insecure: true }
tags:
  nofailover: false
  clonefrom: true
  noloadbalance: false
  nosync: false
  version: '18'
watchdog:
  mode: off
bootstrap:
  method: initdb
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    primary_start_timeout: 10
    maximum_lag_on_failover: 1048576
    maximum_lag_on_syncnode: -1
    primary_stop_timeout: 30
    synchronous_mode: quorum
    synchronous_mode_strict: true
    synchronous_node_count: 2
    failsafe_mode: true
    pg_version: 18
    postgresql:
      use_slots: true
      use_pg_rewind: true
      remove_data_directory_on_rewind_failure: true
      parameters:
        max_connections: 500
        track_commit_timestamp: on
        wal_level: logical
        ssl: on
        ssl_cert_file: '/pg/cert/server.crt'
        shared_buffers: 16000MB
        min_wal_size: 5GB
        max_wal_size: 20GB
        checkpoint_completion_target: 0.90
        log_destination: csvlog
        work_mem: 64MB
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /pg/data
  parameters:
    cluster_name: pg-test
