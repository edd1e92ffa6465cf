# A reboot needs hostPID, which only the Pod Security level `privileged` allows.
apiVersion: v1
kind: Namespace
metadata:
  name: drainplan-reboot
  labels:
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/audit: privileged
    pod-security.kubernetes.io/warn: privileged
---
# Outside kube-system, GKE admits a pod with a critical priority only if a quota covers that priority.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: drainplan-reboot
  namespace: drainplan-reboot
spec:
  hard: {pods: 100k}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: [system-node-critical]}
