{{- /*
A Job hands all moved pods back after the uninstall. Before it, the controller would begin the moves again. By then the rights and the
admission policy of the controller are gone too, so the Job has its own ones, which exist only while it runs.

All objects form one hook, because Helm 3.14 deletes only the hook that has failed, and would leave the rights. Helm creates the items in
their order. They have the annotations too, for the tools that take a List apart.
*/}}
{{- if (include "drainplan.components" $ | fromYaml).surge }}
{{- $hook := dict
    "helm.sh/hook" "post-delete"
    "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
{{- $policies := include "drainplan.manifest" (list $ "manifests/components/surge/admission-policy.yaml")
    | replace "drainplan-controller-pods" "drainplan-hand-back" | replace ":drainplan-controller$" ":drainplan-hand-back$" }}
{{- $items := list }}
{{- range regexSplit "(?m)^---$" (print $policies (include "drainplan.manifest" (list $ "hand-back-job.yaml"))) -1 }}
{{- $object := fromYaml . }}
{{- if eq (dig "metadata" "name" "" $object) "drainplan-hand-back" }}
{{- if eq $object.kind "ValidatingAdmissionPolicy" }}
{{- /* The Job ends the moves of all namespaces, also those of `kubectl drainplan unblock`. */}}
{{- $_ := set (first $object.spec.variables) "expression" "true" }}
{{- $onlyBack := dict "expression" "!variables.handsOver" "message" "the uninstall of drainplan may only hand a pod back to its ReplicaSet" }}
{{- $_ := set $object.spec "validations" (append $object.spec.validations $onlyBack) }}
{{- end }}
{{- $_ := set $object.metadata "annotations" (merge (dict "helm.sh/hook-weight" (toString (len $items))) $hook) }}
{{- $items = append $items $object }}
{{- end }}
{{- end }}
{{ toYaml (dict "apiVersion" "v1" "kind" "List" "metadata" (dict "name" "drainplan-hand-back" "annotations" $hook) "items" $items) }}
{{- end }}
