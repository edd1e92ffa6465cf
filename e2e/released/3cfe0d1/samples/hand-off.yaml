# Empty the workers and hand each to whoever works on it, until that one says so:
#   kubectl apply -f manifests/samples/hand-off.yaml
#   manifests/samples/hand-off.sh hand-off ./work-on-node
# or by hand, node by node:
#   kubectl get nodes --selector drainplan.dev/state=drained
#   kubectl annotate node NODE drainplan.dev/release=hand-off
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: hand-off
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  timeouts:
    node: 15m
    handOff: 2h
  handOff:
    until: Released
    then: Uncordon
