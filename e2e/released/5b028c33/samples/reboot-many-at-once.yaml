# This plan drains all workers for a reboot in the shortest time, without spare nodes. One node, the canary, goes first. The other
# nodes start when the canary has stayed healthy for ten minutes.
#   kubectl drainplan forecast -f manifests/samples/reboot-many-at-once.yaml
#   kubectl apply -f manifests/samples/reboot-many-at-once.yaml
# The plan does not reboot the nodes itself. Install manifests/components/reboot for that.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: reboot-many-at-once
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  pace:
    order: Fastest
    # This is an upper limit. The plan takes fewer nodes if free capacity or the controller's --max-cordoned-nodes allows only fewer.
    maxConcurrentNodes: 25%
    canary:
      soak: 10m
  # One node may fail to drain. A second failed node ends the plan. A failed reboot always stops the plan.
  maxFailedNodes: 1
  pods:
    # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE lists the data that the next line deletes.
    # emptyDir: Evict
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
  afterDrain:
    waitFor: Reboot
