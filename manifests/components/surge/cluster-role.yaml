# The permissions to start the replacement of a pod first. admission-policy.yaml limits what they allow.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-controller-surge
rules:
# Hand a pod from its ReplicaSet to its Deployment, and back. No request has the verb `move`. That verb tells the controller, and the
# admission policy of the component delete-pods, that this component is installed.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch, move]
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
