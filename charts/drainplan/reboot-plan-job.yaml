# The Job that applies the plan drainplan-reboot. templates/reboot-plan.yaml says why.
apiVersion: batch/v1
kind: Job
metadata:
  name: drainplan-reboot-plan
  namespace: drainplan-system
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  # A drain may evict the pod.
  podFailurePolicy:
    rules:
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
  ttlSecondsAfterFinished: 86400
  template:
    # With the sidecar of a service mesh, the Job would never end.
    metadata:
      labels: {app.kubernetes.io/name: drainplan-reboot-plan, sidecar.istio.io/inject: "false"}
      annotations: {linkerd.io/inject: disabled}
    spec:
      restartPolicy: Never
      serviceAccountName: drainplan-reboot-plan
      priorityClassName: drainplan-controller
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
      - {key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: apply
        image: drainplan-controller
        args: [apply-plan]
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          requests: {cpu: 10m, memory: 16Mi}
          limits: {memory: 128Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: drainplan-reboot-plan
  namespace: drainplan-system
---
# This role also owns the plan. When Helm deletes the role, Kubernetes deletes the plan.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-reboot-plan
rules:
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  resourceNames: [drainplan-reboot]
  verbs: [get, create, patch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: [drainplan-reboot-plan]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: drainplan-reboot-plan
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: drainplan-reboot-plan
subjects:
- kind: ServiceAccount
  name: drainplan-reboot-plan
  namespace: drainplan-system
