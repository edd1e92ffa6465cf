# Reboot the nodes that need it, one after the other, between 22:00 and 06:00. Each hour is a window of its own, so a node that
# needs a reboot at 23:10 has its turn at midnight. Needs manifests/components/reboot.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: nightly-reboots
spec:
  nodes:
    selector:
      matchLabels:
        drainplan.dev/reboot-required: "true"
    # A night without such a node is no failure.
    whenNone: Complete
  windows:
  - schedule: 0 22-23,0-5 * * *
    duration: 50m
    timeZone: Europe/Berlin
  repeat: EachWindow
  onWindowEnd: Finish
  timeouts:
    node: 30m
    maintenance: 20m
  afterDrain:
    waitFor: Reboot
