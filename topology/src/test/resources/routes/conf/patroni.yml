scope: routes
restapi: { listen: "0.0.0.0:8008" }
etcd3: { host: "store:2379" }
bootstrap:
  initdb: [no-sync]
  dcs: { ttl: 20, loop_wait: 1, retry_timeout: 3, postgresql: { use_pg_rewind: true } }
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/data/routes
  basebackup: [checkpoint: fast]
  parameters: { unix_socket_directories: /tmp }
  pg_hba: [local all all trust, host all all all md5, host replication all all md5]
  authentication:
    superuser: { username: postgres, password: made-up-for-routes }
    replication: { username: replicator, password: made-up-for-standbys }
