# Lets plans run Jobs (`jobs`) from the suspended CronJobs in the namespace drainplan-jobs. In your kustomization.yaml:
#   components: [components/jobs]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- namespace.yaml
- role.yaml
patches:
- target: {kind: Deployment, name: drainplan-controller}
  patch: |
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --jobs-namespace=drainplan-jobs
