# RBAC cannot limit a patch to one label of one node. So this policy does: an agent changes only the label
# drainplan.dev/reboot-required and five annotations, and only on the node that its pod runs on.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-reboot
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [nodes, nodes/*]
  matchConditions:
  - name: by-the-agent
    expression: request.userInfo.username == 'system:serviceaccount:drainplan-reboot:drainplan-reboot'
  variables:
  - name: key
    expression: "'drainplan.dev/reboot-required'"
  - name: before
    expression: "has(oldObject.metadata.labels) ? oldObject.metadata.labels : {}"
  - name: after
    expression: "has(object.metadata.labels) ? object.metadata.labels : {}"
  - name: record
    expression: "'drainplan.dev/rebooting'"
  - name: own
    expression: "[variables.record, 'drainplan.dev/reboot-delayed', 'drainplan.dev/reboot-declined', 'drainplan.dev/reboot-agent', 'drainplan.dev/reboot-required-since']"
  - name: old
    expression: "has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}"
  - name: new
    expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
  validations:
  - expression: >-
      'authentication.kubernetes.io/node-name' in request.userInfo.extra &&
      request.userInfo.extra['authentication.kubernetes.io/node-name'] == [object.metadata.name]
    message: the reboot agent may change only the node that its pod runs on
  - expression: >-
      object.spec == oldObject.spec && object.status == oldObject.status &&
      [object.metadata, oldObject.metadata].all(metadata, dyn(metadata).all(field,
        field in ['labels', 'annotations', 'managedFields'] || dyn(object.metadata)[?field] == dyn(oldObject.metadata)[?field])) &&
      variables.new.all(name, name in variables.own || (name in variables.old && variables.old[name] == variables.new[name])) &&
      variables.old.all(name, name in variables.own || name in variables.new) &&
      variables.after.all(name, name == variables.key || (name in variables.before && variables.before[name] == variables.after[name])) &&
      variables.before.all(name, name == variables.key || name in variables.after)
    message: the reboot agent may change only the label drainplan.dev/reboot-required and the annotations drainplan.dev/rebooting, reboot-delayed, reboot-declined, reboot-agent and reboot-required-since
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-reboot
spec:
  policyName: drainplan-reboot
  validationActions: [Deny]
