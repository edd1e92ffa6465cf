# Drain each worker, and then wait until its maintenance is finished. Either run a command for each drained node:
#   kubectl apply -f manifests/samples/maintenance.yaml
#   manifests/samples/maintenance.sh maintenance ./work-on-node
# or release each node by hand:
#   kubectl get nodes --selector drainplan.dev/state=drained
#   kubectl annotate node NODE drainplan.dev/release=maintenance
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: maintenance
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  timeouts:
    node: 15m
    maintenance: 2h
  afterDrain:
    waitFor: Release
    then: Uncordon
