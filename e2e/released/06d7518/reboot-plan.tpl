{{- /* `helm upgrade --reuse-values` from an older chart has no such values. */}}
{{- $reboot := .Values.reboot | default dict }}
{{- $plan := $reboot.plan | default dict }}
{{- $hasResource := .Capabilities.APIVersions.Has "drainplan.dev/v1alpha1/DrainPlan" }}
{{- if $plan.enabled }}
{{- if not .Values.components.reboot }}
{{- fail "reboot.plan.enabled needs components.reboot" }}
{{- end }}
{{- $labels := merge (dict "kubernetes.io/os" "linux") ($reboot.nodeSelector | default dict) }}
{{- $spec := dict
    "nodes" (dict "selector" (dict "matchLabels" $labels) "when" (list (dict "label" "drainplan.dev/reboot-required")))
    "repeat" "WhenNeeded"
    "onWindowEnd" "Finish"
    "maxFailedNodes" 1
    "timeouts" (dict "node" "30m" "maintenance" "20m")
    "afterDrain" (dict "waitFor" "Reboot") }}
{{- $spec = mergeOverwrite $spec ($plan.spec | default dict) }}
{{- if $spec.nodes.names }}
{{- $_ := unset $spec.nodes "selector" }}
{{- end }}
{{- /* Several nodes at once go in the fastest order, unless the values have an order or a list of names. */}}
{{- $pace := $spec.pace | default dict }}
{{- $atOnce := $pace.maxConcurrentNodes | default 1 }}
{{- if and (or (kindIs "string" $atOnce) (gt (int $atOnce) 1)) (not $pace.order) (not $spec.nodes.names) }}
{{- $_ := set $pace "order" "Fastest" }}
{{- end }}
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: drainplan-reboot
  labels:
    app.kubernetes.io/name: drainplan
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
  {{- if and .Values.crds.enabled (not $hasResource) }}
  # Helm cannot create a resource and an object of its kind in one step, so a hook creates the first plan. The next upgrade adopts the
  # plan by these annotations. A hook in each upgrade would delete the plan in the middle of a run.
  annotations:
    helm.sh/hook: post-install,post-upgrade
    meta.helm.sh/release-name: {{ .Release.Name | quote }}
    meta.helm.sh/release-namespace: {{ .Release.Namespace | quote }}
  {{- end }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- else if and $hasResource .Release.IsUpgrade }}
{{- /* Helm does not delete what a hook has created, and this plan would go on rebooting nodes. */}}
{{- if dig "metadata" "annotations" "helm.sh/hook" "" (lookup "drainplan.dev/v1alpha1" "DrainPlan" "" "drainplan-reboot") }}
{{- fail "reboot.plan.enabled is false, but Helm cannot delete the plan of the first install. Run this first: kubectl delete drainplan drainplan-reboot" }}
{{- end }}
{{- end }}
