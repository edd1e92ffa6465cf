# Two replicas, of which one is the leader and drains nodes. When the leader ends, the other takes over in seconds; after a crash,
# within 20 s. Deadlines and progress are in the status of the plans, so nothing is lost.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: drainplan-controller
  namespace: drainplan-system
  labels:
    app.kubernetes.io/component: controller
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: drainplan
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: drainplan
        app.kubernetes.io/component: controller
      annotations:
        kubectl.kubernetes.io/default-container: controller
    spec:
      serviceAccountName: drainplan-controller
      priorityClassName: drainplan-controller
      enableServiceLinks: false
      nodeSelector: {kubernetes.io/os: linux}
      # Otherwise these pods and their PDB would block each drain of the only worker.
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
      - {key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule}
      # The image names its user. OpenShift assigns another one, and would refuse runAsUser.
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      # The replicas run on different nodes, and in different zones if possible. Cordoned nodes do not count: if only one
      # node is left, both replicas run there.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        labelSelector: &replicas
          matchLabels:
            app.kubernetes.io/name: drainplan
            app.kubernetes.io/component: controller
        matchLabelKeys: [pod-template-hash]
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        nodeTaintsPolicy: Honor
        labelSelector: *replicas
        matchLabelKeys: [pod-template-hash]
      containers:
      - name: controller
        image: drainplan-controller
        # [::] means IPv6 and IPv4, or the one of them that the pod has.
        args: [--log-format=json, "--listen=[::]:8080"]
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: http, containerPort: 8080}
        livenessProbe:
          httpGet: {path: /livez, port: http}
          periodSeconds: 10
          timeoutSeconds: 3
          failureThreshold: 3
        # A replica is ready when it has listed all objects, leader or not.
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          # No CPU limit: a throttled leader could lose its lease.
          requests: {cpu: 50m, memory: 128Mi}
          limits: {memory: 1Gi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
