# Warns who applies a plan with deprecated spellings, and gives the present ones. The plan is accepted all the same.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-deprecation
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [drainplan.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [drainplans]
  validations:
  - expression: "!has(object.spec.handOff)"
    message: "handOff still works, but is deprecated: write afterDrain"
  - expression: "!has(object.spec.handOff) || !has(object.spec.handOff.until)"
    messageExpression: >-
      'handOff.until: ' + object.spec.handOff.until + ' still works, but is deprecated: write afterDrain.waitFor: '
      + {'Drained': 'Nothing', 'Released': 'Release', 'Rebooted': 'Reboot', 'Upgraded': 'Upgrade', 'Deleted': 'Deletion'}[object.spec.handOff.until]
  - expression: "!has(object.spec.timeouts) || !has(object.spec.timeouts.handOff)"
    message: "timeouts.handOff still works, but is deprecated: write timeouts.maintenance"
  - expression: "!has(object.spec.onWindowEnd) || object.spec.onWindowEnd != 'Return'"
    message: "onWindowEnd: Return still works, but is deprecated: write onWindowEnd: Uncordon"
  - expression: "!has(object.spec.onNodeTimeout) || object.spec.onNodeTimeout != 'Return'"
    message: "onNodeTimeout: Return still works, but is deprecated: write onNodeTimeout: Uncordon"
  - expression: "!has(object.spec.onNodeTimeout) || object.spec.onNodeTimeout != 'Keep'"
    message: "onNodeTimeout: Keep still works, but is deprecated: write onNodeTimeout: KeepCordoned"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-deprecation
spec:
  policyName: drainplan-deprecation
  validationActions: [Warn]
