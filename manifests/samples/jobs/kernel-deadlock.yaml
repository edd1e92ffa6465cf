# This plan drains and reboots a worker with a kernel deadlock. If the deadlock comes back within 24 hours, the plan drains the node and
# keeps it cordoned. The plan needs node-problem-detector, which sets the condition, and the component `jobs`; see docs/reference/drainplan.md#standing-plans.
#   kubectl apply -f manifests/samples/jobs/kernel-deadlock.yaml
#   kubectl drainplan status kernel-deadlock
# The plan never ends, and acts at any time of the day. If a node does not become empty, the plan does not reboot it, and tries again
# after an hour.
#
# By itself, node-problem-detector sets KernelDeadlock only when Docker hangs. For containerd, CRI-O and the kubelet, give it the
# monitor manifests/node-problem-detector/runtime-hung.json, which sets RuntimeHung.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kernel-deadlock
  namespace: drainplan-jobs
  annotations:
    drainplan.dev/on-node: "true"
spec:
  # This CronJob is only a template: the plan creates the Jobs, and the schedule is never used.
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          nodeSelector: {kubernetes.io/os: linux}
          # nsenter needs hostPID to run the command as root on the machine itself.
          hostPID: true
          hostNetwork: true
          containers:
          - name: reboot
            image: docker.io/library/busybox:1.37
            securityContext:
              privileged: true
            # The delay lets the kubelet report the success of this Job. A Job that the reboot cuts off would show as Failed.
            command: [nsenter, --target, "1", --mount, --uts, --ipc, --net, --, /bin/sh, -euc]
            args:
            - systemd-run --on-active=20 --timer-property=AccuracySec=1 systemctl reboot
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
    - condition: RuntimeHung
      for: 5m
    # The plan starts no node while more than 20% of the workers have the condition or are kept cordoned.
    maxSignalled: 20%
  repeat: WhenNeeded
  # One node may fail to drain. A second failed node ends the current run. A failed reboot always stops the plan.
  maxFailedNodes: 1
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    maintenance: kernel-deadlock
  afterDrain:
    waitFor: Reboot
