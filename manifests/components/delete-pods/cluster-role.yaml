# The permissions to mark and delete pods. admission-policy.yaml limits them to the namespaces that allow it, and a patch to that mark.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-controller-delete-pods
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [delete, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: drainplan-controller-delete-pods
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: drainplan-controller-delete-pods
subjects:
- kind: ServiceAccount
  name: drainplan-controller
  namespace: drainplan-system
