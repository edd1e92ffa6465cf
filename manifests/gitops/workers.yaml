apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: workers-2026-12
spec:
  nodes:
    selector: {matchLabels: {pool: workers}}
  windows:
  - {schedule: "0 22 * * SAT", duration: 6h, timeZone: Europe/Berlin}
  # One node may fail to drain. A second failed node ends the plan.
  maxFailedNodes: 1
  pods:
    # With Refuse, the default, a pod with an emptyDir volume blocks its node. Evict evicts the pod, which deletes the data in the volume.
    emptyDir: Refuse
  timeouts: {node: 30m}
  afterDrain: {then: Uncordon}
