# The catalog tells the major version, which the tag of the image does not.
apiVersion: postgresql.cnpg.io/v1
kind: ImageCatalog
metadata: { name: ordeal }
spec:
  images: [{ major: 17, image: "ordeal/postgres:local" }]
---
# Replication, probes and timeouts have their defaults.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: shop }
spec:
  instances: 3
  imageCatalogRef: { apiGroup: postgresql.cnpg.io, kind: ImageCatalog, name: ordeal, major: 17 }
  imagePullPolicy: Never
  postgresUID: 999
  postgresGID: 999
  affinity: { podAntiAffinityType: required, topologyKey: kubernetes.io/hostname }
  storage: { storageClass: local, size: 1Gi }
