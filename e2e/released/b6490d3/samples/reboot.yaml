# Drain and reboot all workers, one after the other.
#   kubectl apply -f manifests/samples/reboot.yaml
#   kubectl get drainplan reboot --watch
# The DaemonSet below reboots EVERY node with the label drainplan.dev/state=drained, also those of other plans. So run no other plan
# with maintenance at the same time, and delete the DaemonSet when this plan has ended.
# A node that is not Ready again after 20 minutes stays cordoned, and the plan fails.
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
    maintenance: 20m
  afterDrain:
    waitFor: Reboot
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
      # For nsenter: the reboot is a regular one by systemd.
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
          # The volume survives the reboot, so a restarted container does not reboot again. The next maintenance has a new
          # pod with a new volume.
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
