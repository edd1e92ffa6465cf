# A Job that works on a machine needs a privileged container. So anybody who may write CronJobs, Jobs or pods here is root on all nodes.
apiVersion: v1
kind: Namespace
metadata:
  name: drainplan-jobs
  labels:
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/audit: privileged
    pod-security.kubernetes.io/warn: privileged
