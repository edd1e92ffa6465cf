# drainplan without the right to evict a pod or to change a node. It explains the drains of other programs, reports budgets that would
# block a drain, and runs no plan. Set the image in manifests/kustomization.yaml, and then:
#   kubectl apply --server-side -k overlays/read-only/
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../manifests
patches:
- path: cluster-role.yaml
# Only a controller that runs plans reads the Leases of nodes.
- target: {name: drainplan-controller-node-leases}
  patch: |
    $patch: delete
    kind: Role
    metadata: {name: drainplan-controller-node-leases}
- target: {kind: Deployment, name: drainplan-controller}
  patch: |
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --read-only
