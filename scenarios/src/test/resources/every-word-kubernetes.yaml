# The words of a cluster on Kubernetes.
kubernetes:
  context: production
  namespace: sales
  cluster: shop
  system-identifier: "7431582201937486921"
  members: [shop-1, shop-2, shop-3]
  writes: postgresql://app@shop-rw.sales.svc:5432/app?sslmode=verify-ca
  reads: postgresql://app@shop-ro.sales.svc:5432/app?sslmode=verify-ca
  rest-api: off
  password-from: { secret: shop-app, key: password }
  authority-from: { secret: shop-ca, key: ca.crt }
  image: registry.example.com/ordeal-job:2.0.0
  pull-secret: registry
  labels: { database-client: "true" }
  operator: cnpg-system/cnpg-controller-manager
  deadline: 5m
  command-limit: 1m
  faults:
    stop: on
    kill: on
    kill-server: on
    drain: on
    power-off: { run: 'virsh destroy "$ORDEAL_HOST"', undo: 'virsh list --name | grep -qxF "$ORDEAL_HOST" || virsh start "$ORDEAL_HOST"' }
    isolate: { run: ./cut, undo: ./heal }
    cut-api: on
    stop-operator: on
    switchover: on
    rolling-restart: on
replication: { mode: strict, standbys: 1 }
agent: { kind: other }
