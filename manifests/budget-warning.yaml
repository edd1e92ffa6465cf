# Warns who writes a PodDisruptionBudget that can never allow an eviction, whatever its workload looks like.
# It has no parameters, because a policy does not reliably see new ones (kubernetes/kubernetes#130887). Events report the other PDBs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-blocking-budgets
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [policy]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [poddisruptionbudgets]
  matchConditions:
  # An operator shuts its PDB on purpose, and moves the pods itself. Rook gives some of its PDBs no owner.
  - name: is-of-no-operator
    expression: size(object.metadata.?ownerReferences.orValue([])) == 0 && !object.metadata.name.startsWith('rook-ceph-')
  - name: has-new-spec
    expression: request.operation == 'CREATE' || object.spec != oldObject.spec
  variables:
  # The chart puts the selector of blockingBudgets.namespaces into this first variable.
  - name: isSelected
    expression: "true"
  - name: allowsNothing
    expression: >-
      (has(object.spec.maxUnavailable) && string(dyn(object.spec.maxUnavailable)) in ['0', '0%'])
      || (has(object.spec.minAvailable) && string(dyn(object.spec.minAvailable)) == '100%')
  validations:
  - expression: "!variables.allowsNothing || !variables.isSelected"
    message: >-
      this PDB can never allow an eviction, so it blocks each drain and upgrade of its pods' nodes. Write maxUnavailable: 1 instead
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-blocking-budgets
spec:
  policyName: drainplan-blocking-budgets
  validationActions: [Warn]
