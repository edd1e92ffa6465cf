# This plan drains all workers, one after the other, and the DaemonSet below reboots each drained node.
#   kubectl apply -f manifests/samples/reboot.yaml
#   kubectl get drainplan reboot --watch
# The DaemonSet reboots EVERY node with the label drainplan.dev/state=drained, even if another plan has drained the node. So do not run
# another plan with a maintenance at the same time, and delete the DaemonSet when this plan has ended.
# A node that is not back from its reboot after 20 minutes stays cordoned, and the plan fails.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: reboot
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  # One node may fail to drain. A second failed node ends the plan. A failed reboot always stops the plan.
  maxFailedNodes: 1
  pods:
    # With Refuse, the default, a pod with an emptyDir volume blocks its node. Evict evicts the pod, which deletes the data in the volume.
    emptyDir: Refuse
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
      # nsenter needs hostPID to ask the machine's systemd for a regular reboot.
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
