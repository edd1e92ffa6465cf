# The spec of the plan drainplan-reboot. The values reboot.nodeSelector and reboot.plan.spec are merged into it.
nodes:
  selector:
    matchLabels:
      kubernetes.io/os: linux
  when:
  - label: drainplan.dev/reboot-required
repeat: WhenNeeded
onWindowEnd: Finish
maxFailedNodes: 1
pods:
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
