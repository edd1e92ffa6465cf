# This plan drains and reboots all workers, one after the other, whether they need a reboot or not.
# It needs the component `reboot`; see docs/guides/reboots.md.
#   kubectl apply -f manifests/samples/reboot.yaml
#   kubectl get drainplan reboot --watch
# A node that is not back from its reboot after 20 minutes stays cordoned, and the plan fails.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: reboot
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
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
    maintenance: 20m
  afterDrain:
    waitFor: Reboot
    reboot: Always
