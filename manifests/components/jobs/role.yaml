# The permissions to run Jobs, in this namespace only.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: drainplan-controller-jobs
  namespace: drainplan-jobs
rules:
# Read the templates.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get]
- apiGroups: [batch]
  resources: [jobs]
  # patch: start a Job, and let it expire when the plan has its result. delete: end a Job at its deadline, unless it may be changing a machine.
  verbs: [get, create, patch, delete]
# Set activeDeadlineSeconds on a pod whose containers never start, so that its node can be uncordoned. This rule is optional.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: drainplan-controller-jobs
  namespace: drainplan-jobs
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: drainplan-controller-jobs
subjects:
- kind: ServiceAccount
  name: drainplan-controller
  namespace: drainplan-system
