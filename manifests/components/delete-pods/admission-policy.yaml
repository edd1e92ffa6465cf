# RBAC cannot select namespaces by label. This policy does, for this service account alone.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-controller-delete-pods
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [pods]
  matchConditions:
  - name: is-drainplan
    expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:drainplan-controller$')
  validations:
  - expression: namespaceObject.metadata.?labels['drainplan.dev/allow-delete'].orValue('') == 'true'
    message: 'drainplan may delete pods only in namespaces with the label drainplan.dev/allow-delete: "true"'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-controller-delete-pods
spec:
  policyName: drainplan-controller-delete-pods
  validationActions: [Deny]
