{{- /* The plan drainplan-reboot. */}}
{{- define "drainplan.rebootPlan" }}
{{- $reboot := .Values.reboot }}
{{- $spec := .Files.Get "reboot-plan.yaml" | fromYaml }}
{{- $_ := merge $spec.nodes.selector.matchLabels ($reboot.nodeSelector | default dict) }}
{{- $forJobs := first $spec.pods.rules }}
{{- $_ := unset $spec.pods "rules" }}
{{- $spec = mergeOverwrite $spec ($reboot.plan.spec | default dict) }}
{{- include "drainplan.dropNulls" $spec }}
{{- if not $spec.nodes }}
{{- fail "reboot.plan.spec.nodes cannot be null, because each plan selects nodes: leave it out for the default" }}
{{- end }}
{{- /* The rule for Jobs follows those of the user, and takes at most half of timeouts.node. */}}
{{- $timeout := dig "timeouts" "node" "15m" $spec | toString }}
{{- $half := div (toDate "2006-01-02Z07" "1970-01-01Z" | dateModify $timeout | unixEpoch | atoi) 2 }}
{{- if and (hasKey $spec "pods") (dig "awaitJobs" true $reboot.plan) (gt $half 0) }}
{{- $rules := $spec.pods.rules | default list }}
{{- if lt $half 600 }}
{{- $_ := set $forJobs "atMost" (printf "%ds" $half) }}
{{- end }}
{{- if ge (len $rules) 500 }}
{{- fail "reboot.plan.spec.pods.rules: a plan may have 500 rules, and the chart adds one for Jobs: join some rules, or set reboot.plan.awaitJobs: false" }}
{{- end }}
{{- $_ := set $spec.pods "rules" (append $rules $forJobs) }}
{{- end }}
{{- if $spec.nodes.names }}
{{- $_ := unset $spec.nodes "selector" }}
{{- end }}
{{- /* Only a standing plan needs a signal, and the API server refuses an empty list. */}}
{{- if not $spec.nodes.when }}
{{- $_ := unset $spec.nodes "when" }}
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
  annotations:
    meta.helm.sh/release-name: {{ .Release.Name | quote }}
    meta.helm.sh/release-namespace: {{ .Release.Namespace | quote }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}

{{- /* Fails for a schedule or a time zone that the CRD would refuse. In values.schema.json, the error would list all 600 zones. */}}
{{- define "drainplan.checkWindows" }}
{{- with (.Values.reboot.plan.spec | default dict).windows }}
{{- $schema := (first ($.Files.Get "crd.yaml" | fromYaml).spec.versions).schema.openAPIV3Schema }}
{{- $fields := $schema.properties.spec.properties.windows.items.properties }}
{{- $check := first (index $fields.timeZone "x-kubernetes-validations") }}
{{- $cron := first (index $fields.schedule "x-kubernetes-validations") }}
{{- $pattern := $cron.rule | trimPrefix "self.matches('" | trimSuffix "')" | replace `\\` `\` }}
{{- range . }}
{{- if not (regexMatch $pattern (.schedule | default "")) }}
{{- fail (printf "reboot.plan.spec.windows: the schedule %q %s" (.schedule | default "") $cron.message) }}
{{- end }}
{{- $parts := regexFindAll `\S+` .schedule -1 }}
{{- if and (eq (len $parts) 5) (not (regexMatch `[*?]` (print (index $parts 2) (index $parts 4)))) }}
{{- $day := regexFind `^\d+` (index $parts 2) | atoi }}
{{- $week := ternary "L" (div (add $day 6) 7 | min 4 | max 1) (and (ge $day 22) (hasSuffix "-31" (index $parts 2))) }}
{{- $meant := printf "%s %s * %s %s#%v" (index $parts 0) (index $parts 1) (index $parts 3) (regexFind `^\w*` (index $parts 4)) $week }}
{{- $why := "restricts both the day of the month and the day of the week, and cron takes the days of either field" }}
{{- fail (printf "reboot.plan.spec.windows: the schedule %q %s: you probably mean %q. Write two windows if you mean both" .schedule $why $meant) }}
{{- end }}
{{- if and .timeZone (not (contains (squote (lower .timeZone)) $check.rule)) }}
{{- fail (printf "reboot.plan.spec.windows: the timeZone %q %s" .timeZone $check.message) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Fails for a freeze that ends before it begins, as one over New Year with the same year twice does. */}}
{{- define "drainplan.checkExclusions" }}
{{- range (.Values.reboot.plan.spec | default dict).exclusions }}
{{- $start := printf "%v%s" .start (ternary "T00:00:00Z" "" (eq (len (toString .start)) 10)) | toDate "2006-01-02T15:04:05Z07:00" }}
{{- $end := printf "%v%s" .end (ternary "T23:59:59Z" "" (eq (len (toString .end)) 10)) | toDate "2006-01-02T15:04:05Z07:00" }}
{{- if and (not $end.IsZero) (not ($start.Before $end)) }}
{{- fail (printf "reboot.plan.spec.exclusions: the end %v must be after the start %v" .end .start) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Lets the pod of the Job apply the plan, with the image and on the nodes of the controller. Takes (list $ pod). */}}
{{- define "drainplan.configurePlanJob" }}
{{- $root := index . 0 }}
{{- $pod := index . 1 }}
{{- $container := first $pod.spec.containers }}
{{- include "drainplan.configureJob" . }}
{{- /* Kubernetes reads $$ as $. */}}
{{- $args := append $container.args (include "drainplan.rebootPlan" $root | fromYaml | toJson | replace "$" "$$") }}
{{- if not (include "drainplan.hasUnownedPlan" $root) }}
{{- $args = append $args "--owner=drainplan-reboot-plan" }}
{{- end }}
{{- $_ := set $container "args" $args }}
{{- end }}

{{- /* Not empty if the plan exists, and is not from the Job. */}}
{{- define "drainplan.hasUnownedPlan" }}
{{- if .Capabilities.APIVersions.Has "drainplan.dev/v1alpha1/DrainPlan" }}
{{- with lookup "drainplan.dev/v1alpha1" "DrainPlan" "" "drainplan-reboot" }}
{{- if not .metadata.ownerReferences }}yes{{ end }}
{{- end }}
{{- end }}
{{- end }}
