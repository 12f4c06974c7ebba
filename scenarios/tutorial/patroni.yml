# The cluster of docs/tutorial.md.
scope: shop
name: db1
restapi:
  listen: 0.0.0.0:8008
  connect_address: 198.18.0.11:8008
etcd3:
  hosts: 198.18.0.21:2379,198.18.0.22:2379,198.18.0.23:2379
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 5
    failsafe_mode: true
    postgresql:
      use_pg_rewind: true
postgresql:
  connect_address: 198.18.0.11:5432
  data_dir: /var/lib/postgresql/17/shop
