# The kinds that the checks of a plan may list, in addition to those of cluster-role.yaml. There are none at first: Kubernetes
# collects the rules of all ClusterRoles with the label below. manifests/checks has examples.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-checks
# No `rules`, not even an empty list: Helm, kubectl or a GitOps tool would then compete with Kubernetes for that field.
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      drainplan.dev/aggregate-to-checks: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: drainplan-checks
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: drainplan-checks
subjects:
- kind: ServiceAccount
  name: drainplan-controller
  namespace: drainplan-system
