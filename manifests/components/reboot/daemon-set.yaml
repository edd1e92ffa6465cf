# On each node: the container `agent` marks the node when the machine needs a reboot, and asks for the reboot when a plan has
# drained the node. It has no rights on the machine. The container `machine` has them, and no access to the API server.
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
      hostPID: true
      containers:
      - name: agent
        image: drainplan-controller
        args: [reboot-agent, --directory=/shared, --log-format=json]
        env:
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        resources:
          requests: {cpu: 1m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 65532
          runAsGroup: 65532
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: shared, mountPath: /shared}
        - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      - name: machine
        image: busybox:1.37
        env:
        # Both commands run on the machine itself. The first one exits with 0 if a reboot is needed, and with 1 if not. Anything else
        # is an error. docs/reboots.md has the one for Red Hat and its relatives.
        - {name: IS_REBOOT_REQUIRED, value: test -e /var/run/reboot-required}
        - {name: REBOOT, value: systemctl reboot}
        command:
        - sh
        - -c
        - |
          on_machine() { nsenter --target 1 --mount --uts --ipc --net -- sh -c "$1" >/state/output 2>&1; }
          failed() { echo "$1 has failed with exit code $2: $(tail -c 300 /state/output)"; }
          # Looks at the machine, and reboots it if the agent asks for that. Prints what is wrong.
          look() {
              on_machine true || { failed nsenter $?; return; }
              on_machine "$IS_REBOOT_REQUIRED"
              case $? in
                  0) touch /shared/required 2>&1 ;;
                  1) rm -f /shared/required /state/rebooting /state/refused ;;
                  *) failed "the sentinel command" $?; return ;;
              esac
              if [ -e /shared/reboot ] && [ -e /shared/required ] && [ ! -e /state/rebooting ]; then
                  if on_machine "$REBOOT"; then
                      touch /state/rebooting
                      rm -f /state/refused
                  else
                      failed "the reboot command" $? >/state/refused
                  fi
              fi
              [ ! -e /state/refused ] || cat /state/refused
              if find /state -name rebooting -mmin +10 | grep -q .; then
                  echo "the machine has not rebooted ten minutes after the reboot command; delete this pod to try again"
              fi
          }
          while :; do
              look >/state/machine.new
              rm -f /shared/reboot
              cmp -s /state/machine.new /state/machine || cat /state/machine.new
              mv /state/machine.new /state/machine
              sleep 10
          done
        # Each container writes its problem into a file, or leaves it empty. The kubelet reports what the probe prints in an event.
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              problems() {
                  for file in /state/machine /shared/agent; do
                      if find "$file" -type f -mmin -3 2>/dev/null | grep -q .; then
                          head -c 500 "$file"
                      else
                          echo "the container ${file##*/} does not report"
                      fi
                  done
              }
              ! problems | grep .
          initialDelaySeconds: 3
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 1
        resources:
          requests: {cpu: 1m, memory: 8Mi}
          limits: {memory: 64Mi}
        securityContext:
          privileged: true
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
