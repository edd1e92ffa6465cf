# Lets plans with `allow: [Restart]` or `onNodeTimeout: DeletePods` delete pods past their PDBs, in namespaces with the label
# drainplan.dev/allow-delete: "true". In your kustomization.yaml:
#   components: [components/delete-pods]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- cluster-role.yaml
- admission-policy.yaml
