# Reboot every worker, one after the other, each when it is empty. Whoever reboots is told by the label
# drainplan.dev/state=drained; here it is a DaemonSet, which has a pod on a node as long as that is handed off.
#   kubectl apply -f manifests/samples/reboot.yaml
#   kubectl get drainplan reboot --watch
# It reboots EVERY node with that label, also those that other plans hand off for other work: delete the DaemonSet when the
# plan has ended, and run no other plan with a hand-off meanwhile.
# A node that is not back and Ready after 20 minutes stays cordoned, and ends the plan.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: reboot
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  timeouts:
    node: 15m
    handOff: 20m
  handOff:
    until: Rebooted
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: reboot
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: reboot
  template:
    metadata:
      labels:
        app.kubernetes.io/name: reboot
    spec:
      nodeSelector:
        drainplan.dev/state: drained
      tolerations:
      - operator: Exists
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      # Its init system is told, and lets what runs on the machine come to an end.
      hostPID: true
      containers:
      - name: reboot
        image: busybox:1.37
        securityContext:
          privileged: true
        command:
        - sh
        - -c
        - |
          # The volume belongs to the pod and survives the reboot; with the next hand-off comes another pod. So a
          # machine is rebooted once, whatever becomes of this container.
          if [ ! -e /state/rebooted ]; then
              touch /state/rebooted
              sync
              nsenter --target 1 --mount --uts --ipc --net -- systemctl reboot
          fi
          while :; do sleep 60; done
        volumeMounts:
        - name: state
          mountPath: /state
      volumes:
      - name: state
        emptyDir: {}
