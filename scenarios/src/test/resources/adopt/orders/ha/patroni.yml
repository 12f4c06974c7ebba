scope: orders
etcd3:
  hosts: dcs:2379
restapi:
  listen: 0.0.0.0:8008
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 1
    retry_timeout: 3
    postgresql: { use_pg_rewind: true }
  initdb: [no-sync]
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/data/orders
  parameters: { unix_socket_directories: /tmp }
  pg_hba: [local all all trust, host replication all all md5, host all all all md5]
  authentication:
    superuser: { username: postgres, password: test-superuser }
    replication: { username: replicator, password: test-replicator }
