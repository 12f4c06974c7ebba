# The words of a cluster that already runs.
existing:
  cluster: shop
  system-identifier: "7431582201937486921"
  writes: postgresql://app@db.example:5000/shop
  reads: postgresql://app@db.example:5001/shop # optional
  members: # `host` is the machine, if it has another name than its server
    db1: { postgresql: db1.example:5432, rest-api: http://db1.example:8008 }
    db2: { postgresql: db2.example:5432, rest-api: http://db2.example:8008, host: vm-17 }
  store-health: [http://db1.example:2379/health, http://db2.example:2379/health, http://etcd3.example:2379/health]
  ssh: [ssh, -l, drill]
  unit: patroni
  deadline: 5m
  command-limit: 1m
  restore: { run: ssh spare restore-latest, server: postgresql://app@spare.example/shop, limit: 2h }
  faults:
    power-off: { run: 'virsh destroy "$ORDEAL_HOST"', undo: 'virsh list --name | grep -qxF "$ORDEAL_HOST" || virsh start "$ORDEAL_HOST"' }
    kill: systemd
    kill-server: systemd
    stop: systemd
    freeze: off
    freeze-agent: off
    isolate: systemd
    cut-replication: systemd
    switchover: on
replication: { mode: synchronous }
agent: { kind: patroni, ttl: 30s, loop-wait: 10s, retry-timeout: 10s }
