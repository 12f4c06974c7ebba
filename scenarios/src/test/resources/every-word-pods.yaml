# The steps that exist only on Kubernetes.
scenario: every word for pods
environment: every-word-kubernetes
workload: { writes: 50/s }
steps:
  - drain: leader
  - cut-api: any-replica
  - stop-operator: {}
  - heal: everything
  - rolling-restart: {}
promises:
  leaders-at-once: { at-most: 1 }
