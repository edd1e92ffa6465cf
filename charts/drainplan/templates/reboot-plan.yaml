{{- /*
A Job applies the plan after each install, upgrade and rollback. As an object of the release the plan would have three faults: Helm
cannot create it together with its CRD, Helm 3 drops the changes of the upgrade that adopts it, and --wait would last until Saturday.

The plan is an object only in two cases. `helm template` sees no cluster, and tools such as Argo CD apply its output. And Helm would
delete a plan of an earlier chart, if that plan left the release.
*/}}
{{- $hasResource := .Capabilities.APIVersions.Has "drainplan.dev/v1alpha1/DrainPlan" }}
{{- /* `helm upgrade --reuse-values` from an older chart has no such values. */}}
{{- if dig "plan" "enabled" false (.Values.reboot | default dict) }}
{{- if not .Values.components.reboot }}
{{- fail "reboot.plan.enabled needs components.reboot" }}
{{- end }}
{{- $seesCluster := lookup "v1" "Namespace" "" "kube-system" }}
{{- if $seesCluster }}
{{- include "drainplan.manifest" (list $ "reboot-plan-job.yaml") }}
{{- end }}
{{- if or (not $seesCluster) (include "drainplan.hasUnownedPlan" $) }}
{{- $plan := include "drainplan.rebootPlan" $ | fromYaml }}
{{- /* Argo CD does not compare hooks, so output for git must have none. A plain `helm template` knows no kinds. */}}
{{- $knowsKinds := .Capabilities.APIVersions.Has "apps/v1/Deployment" }}
{{- if and .Values.crds.enabled $knowsKinds (not $hasResource) }}
{{- $_ := set $plan.metadata.annotations "helm.sh/hook" "post-install,post-upgrade" }}
{{- end }}
---
{{ toYaml $plan }}
{{- end }}
{{- else if and $hasResource .Release.IsUpgrade }}
{{- if dig "metadata" "annotations" "helm.sh/hook" "" (lookup "drainplan.dev/v1alpha1" "DrainPlan" "" "drainplan-reboot") }}
# A hook of an earlier chart has created the plan, so only a hook of the same name can delete it.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: drainplan-reboot
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  preflightOnly: true
  nodes: {names: [none]}
  afterDrain: {then: Uncordon}
{{- end }}
{{- end }}
