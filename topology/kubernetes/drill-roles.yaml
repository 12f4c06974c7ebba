# What drills need in addition to observe-role.yaml. Remove the rules of faults that you do not allow.
#   kubectl apply -f drill-roles.yaml
#   kubectl -n NAMESPACE create rolebinding ordeal-drill --clusterrole ordeal-drill --user USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ordeal-drill }
rules:
  # stop
  - { apiGroups: [""], resources: [pods], verbs: [delete] }
  # kill, kill-server, isolate, cut-api, and a switchover of Patroni
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
  # isolate and cut-api
  - { apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [get, patch] }
  # drain
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  # switchover and rolling-restart
  - { apiGroups: [postgresql.cnpg.io], resources: [clusters, clusters/status], verbs: [get, patch] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [patch] }
---
# For drain:
#   kubectl create clusterrolebinding ordeal-drain --clusterrole ordeal-drain --user USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ordeal-drain }
rules:
  - { apiGroups: [""], resources: [nodes], verbs: [get, patch] }
---
# For cut-api, which needs the addresses of the API server:
#   kubectl -n default create rolebinding ordeal-cut-api --clusterrole ordeal-cut-api --user USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ordeal-cut-api }
rules:
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], resourceNames: [kubernetes], verbs: [get] }
---
# For stop-operator, in the namespace of the operator:
#   kubectl -n cnpg-system create rolebinding ordeal-stop-operator --clusterrole ordeal-stop-operator --user USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ordeal-stop-operator }
rules:
  - { apiGroups: [apps], resources: [deployments], verbs: [get] }
  - { apiGroups: [apps], resources: [deployments/scale], verbs: [get, update] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
