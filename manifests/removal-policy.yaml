# Keeps the controller and its permissions as long as a plan has nodes in progress, because only the controller can uncordon them.
# If everything is deleted at once, the API server refuses these objects, and deletes the DrainPlan resource with all plans. The
# controller then cleans up their nodes, and the same command removes the rest.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drainplan-removal
spec:
  # Without the DrainPlan resource there is no plan to wait for.
  failurePolicy: Ignore
  paramKind:
    apiVersion: drainplan.dev/v1alpha1
    kind: DrainPlan
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: drainplan-system}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [namespaces]
      resourceNames: [drainplan-system]
    - apiGroups: ["", apps, rbac.authorization.k8s.io]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [serviceaccounts, deployments, clusterroles, clusterrolebindings, roles, rolebindings]
      resourceNames: [drainplan-controller]
    # Helm creates this ConfigMap before it deletes anything, so that `helm uninstall` is refused as a whole.
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [configmaps]
      resourceNames: [drainplan-removal]
    # Before that, Helm marks its record of the release. With that mark it would refuse each later upgrade.
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [secrets, configmaps]
  matchConditions:
  - name: removal
    # The chart writes the name of its release here.
    expression: >-
      request.operation != 'UPDATE' ||
      ['owner', 'name', 'status'].map(key, object.metadata.?labels[?key].orValue('')) == ['helm', 'drainplan', 'uninstalling']
  validations:
  # Evaluated for each plan. A plan has this finalizer from its first node until all its nodes are cleaned up.
  - expression: "!params.metadata.?finalizers.orValue([]).exists(name, name == 'drainplan.dev/nodes')"
    reason: Forbidden
    messageExpression: >-
      'DrainPlan ' + params.metadata.name + ' has nodes in progress, which only the controller can uncordon. '
      + 'Delete the plan, and repeat this command when the plan is gone. If the plan stays, no controller may be running: '
      + 'kubectl get deployment drainplan-controller -n drainplan-system'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drainplan-removal
spec:
  policyName: drainplan-removal
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
