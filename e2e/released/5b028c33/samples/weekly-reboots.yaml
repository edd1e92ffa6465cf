# This plan reboots the nodes that need a reboot, one after the other, on Saturday nights. For every night, write * instead of SAT.
# It needs manifests/components/reboot, which labels these nodes and reboots them when they are drained; see docs/guides/reboots.md.
# A node that gets the label while the window is open does not have to wait for the next window.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: weekly-reboots
spec:
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
    when:
    - label: drainplan.dev/reboot-required
  repeat: WhenNeeded
  windows:
  - schedule: 0 22 * * SAT
    duration: 8h
    timeZone: Europe/Berlin
  onWindowEnd: Finish
  # One node may fail to drain. A second failed node ends the current run. A failed reboot always stops the plan.
  maxFailedNodes: 1
  pods:
    # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE lists the data that the next line deletes.
    # emptyDir: Evict
    rules:
    # A running Job gets ten minutes, while the other pods of its node stay.
    - podSelector:
        matchExpressions:
        - {key: batch.kubernetes.io/job-name, operator: Exists}
        - {key: cluster.x-k8s.io/drain, operator: DoesNotExist}
      action: AwaitCompletion
      atMost: 10m
      order: -1
  timeouts:
    node: 30m
    maintenance: 20m
  afterDrain:
    waitFor: Reboot
