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
timeouts:
  node: 30m
  maintenance: 20m
afterDrain:
  waitFor: Reboot
