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
# Wait for an order, and write one label and five annotations. admission-policy.yaml refuses every other change.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch]
# See whether the plan that has drained the node waits for a reboot.
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  verbs: [get]
# OpenShift admits a privileged pod only with this right. Other clusters ignore the rule.
- apiGroups: [security.openshift.io]
  resources: [securitycontextconstraints]
  resourceNames: [privileged]
  verbs: [use]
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
