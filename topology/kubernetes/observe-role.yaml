# What `ordeal adopt` and `ordeal observe` need. Bind it in the namespace of the database:
#   kubectl apply -f observe-role.yaml
#   kubectl -n NAMESPACE create rolebinding ordeal-observe --clusterrole ordeal-observe --user USER
# It allows no deletion: Ordeal ends its Job by a deadline, and the Job removes itself.
# Ordeal reads no Secret, but a user who can create a Job can mount any Secret of the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ordeal-observe }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch] }
  - { apiGroups: [""], resources: [services], verbs: [list] }
  - { apiGroups: [""], resources: [events], verbs: [list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [batch], resources: [jobs], verbs: [create, get, patch] }
  - { apiGroups: [""], resources: [pods/attach], verbs: [get, create] }
  # Only for CloudNativePG.
  - { apiGroups: [postgresql.cnpg.io], resources: [clusters], verbs: [get, list, watch] }
  # Only for Patroni, which keeps its state in either Endpoints or ConfigMaps.
  - { apiGroups: [""], resources: [endpoints, configmaps], verbs: [get, list, watch] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get] }
