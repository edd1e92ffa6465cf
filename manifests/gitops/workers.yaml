apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: workers-2026-12
spec:
  # The plan only checks its nodes. Remove this line to let the plan drain them.
  preflightOnly: true
  nodes:
    selector: {matchLabels: {pool: workers}}
  windows:
  - {schedule: "0 22 * * SAT", duration: 6h, timeZone: Europe/Berlin}
  # One node may fail to drain. A second failed node ends the plan.
  maxFailedNodes: 1
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts: {node: 30m}
  afterDrain: {then: Uncordon}
