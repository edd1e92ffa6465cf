# RBAC can only allow to change a whole pod, and any scale. These policies limit the controller to what it needs.
# They apply to this service account alone.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-controller-pods
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods]
  matchConditions:
  - name: is-drainplan
    expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:drainplan-controller$')
  variables:
  - name: before
    expression: oldObject.metadata.?annotations.orValue({})
  - name: after
    expression: object.metadata.?annotations.orValue({})
  # The component `jobs` withdraws a Job by a deadline on its pod, in the namespace where the controller may delete Jobs.
  - name: withdrawsJob
    expression: >-
      [object.spec, oldObject.spec].all(spec, dyn(spec).all(field,
        field == 'activeDeadlineSeconds' || dyn(object.spec)[?field] == dyn(oldObject.spec)[?field]))
      && authorizer.group('batch').resource('jobs').namespace(object.metadata.namespace).check('delete').allowed()
  validations:
  - expression: >-
      (object.spec == oldObject.spec || variables.withdrawsJob)
      && object.metadata.?generateName == oldObject.metadata.?generateName
      && object.metadata.?labels == oldObject.metadata.?labels
      && object.metadata.?finalizers == oldObject.metadata.?finalizers
      && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
      && variables.after.all(key, key == 'controller.kubernetes.io/pod-deletion-cost'
        || (key in variables.before && variables.before[key] == variables.after[key]))
      && variables.before.all(key, key == 'controller.kubernetes.io/pod-deletion-cost' || key in variables.after)
    message: drainplan may change nothing of a pod but the annotation controller.kubernetes.io/pod-deletion-cost
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-controller-pods
spec:
  policyName: drainplan-controller-pods
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-controller-scale
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments/scale]
  matchConditions:
  - name: is-drainplan
    expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:drainplan-controller$')
  validations:
  - expression: object.spec.?replicas.orValue(0) - oldObject.spec.?replicas.orValue(0) in [1, -1]
    message: drainplan may only add one replica to a Deployment, or take one back
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-controller-scale
spec:
  policyName: drainplan-controller-scale
  validationActions: [Deny]
