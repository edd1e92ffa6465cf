# Reboots nodes that need it, as kured does. Nothing happens without a DrainPlan that waits for a reboot, such as
# manifests/samples/weekly-reboots.yaml. docs/guides/reboots.md explains it.
#   kubectl apply --server-side -k manifests/components/reboot/
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- rbac.yaml
- admission-policy.yaml
- daemon-set.yaml
labels:
- pairs:
    app.kubernetes.io/name: drainplan
# The same image as the controller: set its newName here too.
images:
- name: drainplan-controller
  newTag: 0.1.0
