# Drain and reboot a worker with a kernel deadlock. If the deadlock comes back within 24 hours, drain the node and keep it cordoned.
# Needs node-problem-detector, which sets the condition, and the component `jobs`; see docs/standing-plans.md.
#   kubectl apply -f manifests/samples/jobs/kernel-deadlock.yaml
#   kubectl drainplan status kernel-deadlock
# The plan stays, and acts at any time of the day. A node that does not become empty is not rebooted, and is tried again after an hour.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kernel-deadlock
  namespace: drainplan-jobs
  annotations:
    drainplan.dev/on-node: "true"
spec:
  # This is only a template: the plan creates the Jobs, and the schedule is never used.
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          nodeSelector: {kubernetes.io/os: linux}
          # For nsenter: the command runs as root on the machine itself.
          hostPID: true
          hostNetwork: true
          containers:
          - name: reboot
            image: busybox:1.37
            securityContext:
              privileged: true
            # The reboot may end this Job before it has succeeded. That is no failure, and the Job does not run again.
            command: [nsenter, --target, "1", --mount, --uts, --ipc, --net, --, /bin/sh, -euc]
            args:
            - systemctl reboot
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: kernel-deadlock
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
    when:
    - condition: KernelDeadlock
      for: 5m
    # While more nodes have the condition or are kept cordoned, the plan starts no node.
    maxSignalled: 20%
  repeat: WhenNeeded
  # A second node that cannot be drained ends the run. A failed reboot always stops the plan.
  maxFailedNodes: 1
  pods:
    # Refuse, the default, leaves a node alone while one of its pods has an emptyDir volume. Evict deletes the data in such volumes.
    emptyDir: Evict
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    maintenance: kernel-deadlock
  afterDrain:
    waitFor: Reboot
