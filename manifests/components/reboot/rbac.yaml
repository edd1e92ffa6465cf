apiVersion: v1
kind: ServiceAccount
metadata:
  name: drainplan-reboot
  namespace: drainplan-reboot
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-reboot
rules:
# Write the label drainplan.dev/reboot-required and the annotation drainplan.dev/rebooting. admission-policy.yaml refuses everything else.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, patch]
# See whether the plan that has drained the node waits for a reboot.
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: drainplan-reboot
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: drainplan-reboot
subjects:
- kind: ServiceAccount
  name: drainplan-reboot
  namespace: drainplan-reboot
