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
      operations: [DELETE, UPDATE]
      resources: [pods]
  matchConditions:
  - name: is-drainplan
    expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:drainplan-controller$')
  variables:
  - name: isLabelled
    expression: namespaceObject.metadata.?labels['drainplan.dev/allow-delete'].orValue('') == 'true'
  - name: before
    expression: oldObject.metadata.?annotations.orValue({})
  - name: after
    expression: object.metadata.?annotations.orValue({})
  - name: marks
    expression: variables.after[?'drainplan.dev/restart'].orValue('') != variables.before[?'drainplan.dev/restart'].orValue('')
      && 'drainplan.dev/restart' in variables.after
  - name: keepsMetadata
    expression: >-
      object.metadata.?generateName == oldObject.metadata.?generateName
      && object.metadata.?finalizers == oldObject.metadata.?finalizers
      && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
      && object.metadata.?labels == oldObject.metadata.?labels
      && [variables.before, variables.after].all(annotations, annotations.all(key,
        variables.before[?key] == variables.after[?key] || key == 'drainplan.dev/restart'))
  # The component `jobs` withdraws a Job by a deadline on its pod, in the namespace where the controller may delete Jobs.
  - name: withdrawsJob
    expression: >-
      [object.spec, oldObject.spec].all(spec, dyn(spec).all(field,
        field == 'activeDeadlineSeconds' || dyn(object.spec)[?field] == dyn(oldObject.spec)[?field]))
      && authorizer.group('batch').resource('jobs').namespace(object.metadata.namespace).check('delete').allowed()
  # The component `surge` has its own policy, which then limits the other changes.
  - name: hasSurge
    expression: authorizer.group('').resource('pods').namespace(object.metadata.namespace).check('move').allowed()
  validations:
  - expression: variables.isLabelled || (request.operation == 'UPDATE' && !variables.marks)
    message: 'drainplan may delete pods only in namespaces with the label drainplan.dev/allow-delete: "true"'
  - expression: >-
      request.operation == 'DELETE'
      || (variables.keepsMetadata && (object.spec == oldObject.spec || variables.withdrawsJob)) || variables.hasSurge
    message: drainplan may only change the annotation drainplan.dev/restart of a pod
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-controller-delete-pods
spec:
  policyName: drainplan-controller-delete-pods
  validationActions: [Deny]
