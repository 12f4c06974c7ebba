# Three Patroni pods, which keep their state in Endpoints.
apiVersion: v1
kind: ServiceAccount
metadata: { name: shop }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: shop }
rules:
  - { apiGroups: [""], resources: [endpoints], verbs: [get, list, watch, create, patch, update] }
  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch] }
  - { apiGroups: [""], resources: [services], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop }
subjects: [{ kind: ServiceAccount, name: shop }]
---
# It has no selector, since the leader writes its own address into the Endpoints.
apiVersion: v1
kind: Service
metadata: { name: shop, labels: { app: patroni, cluster-name: shop } }
spec:
  ports: [{ name: postgresql, port: 5432 }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: shop }
data:
  patroni.yml: |
    scope: shop
    kubernetes:
      namespace: patroni
      labels: { app: patroni }
      use_endpoints: true
      ports: [{ name: postgresql, port: 5432 }]
    restapi: { listen: "0.0.0.0:8008" }
    bootstrap:
      initdb: [data-checksums, encoding: UTF8]
      dcs: { ttl: 20, loop_wait: 2, retry_timeout: 5, postgresql: { use_pg_rewind: true } }
    postgresql:
      listen: 0.0.0.0:5432
      data_dir: /data/pgdata
      pgpass: /tmp/pgpass
      parameters: { unix_socket_directories: /tmp }
      authentication:
        superuser: { username: postgres }
        replication: { username: replicator }
      pg_hba:
        - local all all trust
        - host all all all scram-sha-256
        - host replication replicator all scram-sha-256
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: shop }
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: patroni, cluster-name: shop } }
  template:
    metadata: { labels: { app: patroni, cluster-name: shop } }
    spec:
      serviceAccountName: shop
      enableServiceLinks: false
      securityContext: { runAsUser: 999, runAsGroup: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: patroni } } }
      containers:
        - name: postgres
          image: ordeal/postgres:local
          imagePullPolicy: Never
          command: [tini, --, patroni, /config/patroni.yml]
          env:
            - { name: PATRONI_SUPERUSER_PASSWORD, valueFrom: { secretKeyRef: { name: shop, key: superuser } } }
            - { name: PATRONI_REPLICATION_PASSWORD, valueFrom: { secretKeyRef: { name: shop, key: replication } } }
            - { name: PATRONI_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PATRONI_KUBERNETES_POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(PATRONI_KUBERNETES_POD_IP):5432" }
            - { name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(PATRONI_KUBERNETES_POD_IP):8008" }
            - { name: PATRONICTL_CONFIG_FILE, value: /config/patroni.yml }
          readinessProbe: { httpGet: { path: /readiness, port: 8008 }, periodSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /data }, { name: config, mountPath: /config }]
      volumes: [{ name: config, configMap: { name: shop } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { storageClassName: local, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
