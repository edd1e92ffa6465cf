# Empty every worker for a kernel patch, one after the other, and leave each cordoned for whoever reboots it.
#   kubectl apply -f manifests/samples/kernel-patch.yaml
#   kubectl get drainplan kernel-patch --watch
# When a node is patched: kubectl uncordon NODE
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: kernel-patch
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  timeouts:
    node: 15m
  handOff:
    until: Drained
    then: KeepCordoned
