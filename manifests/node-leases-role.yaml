# See that the other control-plane nodes are alive before one goes down. Plans also work without this permission.
# If your kustomization sets `namespace`, keep these two objects in kube-node-lease.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: drainplan-controller-node-leases
  namespace: kube-node-lease
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: drainplan-controller-node-leases
  namespace: kube-node-lease
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: drainplan-controller-node-leases
subjects:
- kind: ServiceAccount
  name: drainplan-controller
  namespace: drainplan-system
