# kubectl apply --server-side -k manifests/
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../crds
- namespace.yaml
- service-account.yaml
- cluster-role.yaml
- checks-role.yaml
- role.yaml
- node-leases-role.yaml
- user-roles.yaml
- priority-class.yaml
- pod-disruption-budget.yaml
- network-policy.yaml
- admission-policy.yaml
- gitops-warning.yaml
- budget-warning.yaml
- removal-policy.yaml
- deployment.yaml
labels:
- pairs:
    app.kubernetes.io/name: drainplan
# Build the image with `docker build -t REPOSITORY/drainplan-controller:TAG .` and set its newName here.
images:
- name: drainplan-controller
  newTag: 0.1.0
