# RBAC can only allow to change a whole pod. This policy limits the controller to what it needs.
# It applies to this service account alone.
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
  # Whether the controller may move the pods of this namespace. The chart puts the selector of unblockNamespaces into this first variable.
  - name: isSelected
    expression: "true"
  - name: before
    expression: oldObject.metadata.?annotations.orValue({})
  - name: after
    expression: object.metadata.?annotations.orValue({})
  - name: labelsBefore
    expression: oldObject.metadata.?labels.orValue({})
  - name: labelsAfter
    expression: object.metadata.?labels.orValue({})
  - name: ownersBefore
    expression: oldObject.metadata.?ownerReferences.orValue([])
  - name: ownersAfter
    expression: object.metadata.?ownerReferences.orValue([])
  - name: oldController
    expression: variables.ownersBefore.filter(owner, owner.?controller.orValue(false))
  - name: newController
    expression: variables.ownersAfter.filter(owner, owner.?controller.orValue(false))
  - name: changesController
    expression: >-
      size(variables.newController) == 1 && variables.newController[0].apiVersion == 'apps/v1'
      && !variables.newController[0].?blockOwnerDeletion.orValue(false)
      && variables.ownersAfter.all(owner, owner.?controller.orValue(false) || owner in variables.ownersBefore)
      && variables.ownersBefore.all(owner, owner.?controller.orValue(false) || owner.uid == variables.newController[0].uid
        || owner in variables.ownersAfter)
  - name: handsOver
    expression: >-
      variables.changesController && variables.newController[0].kind == 'Deployment'
      && size(variables.oldController) == 1 && variables.oldController[0].kind == 'ReplicaSet'
      && !('pod-template-hash' in variables.labelsAfter)
      && variables.after[?'drainplan.dev/move'].orValue('').contains('"replicaSetUID":"' + variables.oldController[0].uid + '"')
  - name: handsBack
    expression: >-
      variables.changesController && variables.newController[0].kind == 'ReplicaSet'
      && !('drainplan.dev/move' in variables.after)
      && variables.before[?'drainplan.dev/move'].orValue('').contains('"replicaSetUID":"' + variables.newController[0].uid + '"')
      && (!('pod-template-hash' in variables.labelsAfter)
        || variables.before['drainplan.dev/move'].contains('"podTemplateHash":"' + variables.labelsAfter['pod-template-hash'] + '"'))
  - name: moves
    expression: variables.handsOver || variables.handsBack
  # Only the cost by which a ReplicaSet deletes a pod first may come and go.
  - name: keepsOwnCost
    expression: >-
      variables.before[?'controller.kubernetes.io/pod-deletion-cost'] == variables.after[?'controller.kubernetes.io/pod-deletion-cost']
      || [variables.before, variables.after].all(annotations,
        annotations[?'controller.kubernetes.io/pod-deletion-cost'].orValue('0') in ['0', '-2147483647'])
  # The admission policy of the component delete-pods says where a pod may get the mark of a restart. Anybody may remove it.
  - name: mayChangeMark
    expression: >-
      !('drainplan.dev/restart' in variables.after)
      || authorizer.group('').resource('pods').namespace(object.metadata.namespace).check('delete').allowed()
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
      && object.metadata.?finalizers == oldObject.metadata.?finalizers
      && (variables.moves || variables.ownersAfter == variables.ownersBefore)
      && [variables.labelsBefore, variables.labelsAfter].all(labels, labels.all(key,
        variables.labelsBefore[?key] == variables.labelsAfter[?key] || (variables.moves && key == 'pod-template-hash')))
      && [variables.before, variables.after].all(annotations, annotations.all(key,
        variables.before[?key] == variables.after[?key] || (variables.moves && key == 'drainplan.dev/move')
        || key == 'controller.kubernetes.io/pod-deletion-cost' || (key == 'drainplan.dev/restart' && variables.mayChangeMark)))
      && variables.keepsOwnCost
    message: drainplan may only hand a pod from its ReplicaSet to a Deployment and back, and give it the lowest deletion cost
  # A move may outlast the label of its namespace, so the controller may end it everywhere.
  - expression: variables.isSelected || !variables.handsOver
    message: drainplan may only move pods in the namespaces of unblockNamespaces; for plans with pods.surge, set components.surge=true
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-controller-pods
spec:
  policyName: drainplan-controller-pods
  validationActions: [Deny]
