# Karpenter replaces the drifted nodes of one NodePool on Saturday night, and stops at the first new node that is not healthy.
# This needs the component karpenter. See docs/guides/karpenter.md.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: new-images
spec:
  nodes:
    selector:
      matchLabels: {karpenter.sh/nodepool: default}
    when:
    - label: drainplan.dev/replacement-required
  repeat: WhenNeeded
  maxFailedNodes: 1
  windows:
  - {schedule: "0 22 * * SAT", duration: 8h, timeZone: Europe/Berlin}
  pace:
    canary: {soak: 30m}
  afterDrain:
    waitFor: Replacement
