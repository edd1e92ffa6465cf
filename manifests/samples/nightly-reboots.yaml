# Reboot the nodes that need it, one after the other, on Saturday nights. For every night, write * instead of SAT. A node that gets
# the label while the window is open has its turn in that window. Needs manifests/components/reboot; see docs/kured.md.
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
  # A second node that cannot be drained ends the run. A failed reboot always stops the plan.
  maxFailedNodes: 1
  pods:
    # Refuse, the default, leaves a node alone while one of its pods has an emptyDir volume. Evict deletes the data in such volumes, as kured does.
    emptyDir: Refuse
  timeouts:
    node: 30m
    maintenance: 20m
  afterDrain:
    waitFor: Reboot
