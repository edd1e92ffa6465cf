# On each node: the container `agent` marks the node when the machine needs a reboot, and asks for the reboot when a plan has
# drained the node. It has no rights on the machine. The container `machine` is root there, and gets no token.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: drainplan-reboot
  namespace: drainplan-reboot
spec:
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: drainplan
      app.kubernetes.io/component: reboot
  updateStrategy:
    rollingUpdate: {maxUnavailable: 10%}
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: drainplan-reboot
      # Only the agent gets a token, below.
      automountServiceAccountToken: false
      enableServiceLinks: false
      priorityClassName: system-node-critical
      tolerations:
      - operator: Exists
      nodeSelector:
        kubernetes.io/os: linux
      # This covers all containers, and /proc shows the files and variables of each process of the same user. So the agent has a user ID
      # that neither the controller nor a common image has.
      hostPID: true
      # A new agent must wait until the container `machine` has looked at the locks and at the sentinel.
      initContainers:
      - name: prepare
        image: drainplan-controller
        args: [machine, prepare]
        resources:
          requests: {cpu: 1m, memory: 8Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 64273
          runAsGroup: 64273
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: shared, mountPath: /shared}
      containers:
      - name: agent
        image: drainplan-controller
        args: [reboot-agent, --directory=/shared, --log-format=json]
        env:
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        resources:
          requests: {cpu: 1m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 64273
          runAsGroup: 64273
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: shared, mountPath: /shared}
        - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      - name: machine
        image: drainplan-controller
        args: [machine, run, --log-format=json]
        env:
        # Both commands run on the machine itself. The first one exits with 0 if a reboot is needed, and with 1 if not. Anything else
        # is an error. If it is empty, SENTINEL_FILE decides. charts/drainplan/systems.yaml has the settings for other systems.
        - {name: IS_REBOOT_REQUIRED, value: ""}
        - {name: REBOOT, value: systemctl reboot}
        - {name: SENTINEL_SECONDS, value: "10"}
        # A reboot is needed while this file exists. Default: /var/run/reboot-required
        - {name: SENTINEL_FILE, value: ""}
        terminationMessagePolicy: FallbackToLogsOnError
        # Each container writes its problem into a file, or leaves it empty. The kubelet reports what the probe prints in an event.
        readinessProbe:
          exec:
            command: [/drainplan-controller, machine, probe]
          initialDelaySeconds: 3
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 1
        resources:
          requests: {cpu: 1m, memory: 8Mi}
          # The sentinel command counts towards this limit.
          limits: {memory: 256Mi}
        securityContext:
          privileged: true
          runAsUser: 0
          runAsGroup: 0
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: shared, mountPath: /shared}
        - {name: state, mountPath: /state}
      volumes:
      # In memory, so that a reboot empties them.
      - name: shared
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
      - name: state
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
      - name: token
        projected:
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: 3607}
          - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
          - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
