# Reboot all workers in the shortest time, without spare nodes. One node goes first, and must stay well for ten minutes.
#   kubectl drainplan forecast -f manifests/samples/fleet.yaml
#   kubectl apply -f manifests/samples/fleet.yaml
# The plan only waits for the reboots. manifests/components/reboot does them, or the DaemonSet in reboot.yaml.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: fleet
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  pace:
    order: Fastest
    # A ceiling: the plan takes only as many nodes as the cluster can spare.
    maxConcurrentNodes: 25%
    canary:
      soak: 10m
  afterDrain:
    waitFor: Reboot
