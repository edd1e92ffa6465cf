# This plan reboots the nodes that need a reboot, one after the other, on Saturday nights. For every night, write * instead of SAT.
# It needs manifests/components/reboot, which labels these nodes and reboots them when they are drained; see docs/guides/reboots.md.
# A node that gets the label while the window is open does not have to wait for the next window.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: nightly-reboots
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
    # Evict deletes the data in emptyDir volumes. docs/reference/blocked-pods.md says how to protect a pod whose data matters.
    emptyDir: Evict
    # Replicas without a PDB leave one after the other.
    unbudgeted: OneAtATime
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
