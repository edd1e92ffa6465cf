# A reboot needs a privileged container, which the namespace of the controller does not allow.
apiVersion: v1
kind: Namespace
metadata:
  name: drainplan-reboot
  labels:
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/audit: privileged
    pod-security.kubernetes.io/warn: privileged
