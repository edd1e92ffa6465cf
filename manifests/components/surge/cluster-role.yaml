# The permissions to move a pod with an extra replica. admission-policy.yaml limits what they allow.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-controller-surge
rules:
# Add one replica, and take it back.
- apiGroups: [apps]
  resources: [deployments/scale]
  verbs: [get, patch]
# Ask the ReplicaSet to delete the pod first, by the annotation controller.kubernetes.io/pod-deletion-cost.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: drainplan-controller-surge
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: drainplan-controller-surge
subjects:
- kind: ServiceAccount
  name: drainplan-controller
  namespace: drainplan-system
