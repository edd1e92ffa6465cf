{{- /* The objects of a manifest, in the namespace and with the labels of the release. Takes (list $ "file.yaml"). */}}
{{- define "drainplan.manifest" }}
{{- $root := index . 0 }}
{{- $text := $root.Files.Get (index . 1) | required (printf "the chart has no file %s" (index . 1)) }}
{{- $rbac := $root.Values.rbac }}
{{- $budgets := $root.Values.blockingBudgets | default dict }}
{{- $isWanted := dig (index . 1) true (dict
    "manifests/admission-policy.yaml" (dig "limitPatches" true $rbac)
    "manifests/budget-warning.yaml" (ne (dig "action" "Warn" $budgets) "Ignore")
    "manifests/node-leases-role.yaml" (and (dig "nodeLeases" true $rbac) (not $root.Values.readOnly))) }}
{{- range regexSplit "(?m)^---$" ($text | replace "drainplan-system" $root.Release.Namespace) -1 }}
{{- $object := fromYaml . }}
{{- $labels := dict
    "app.kubernetes.io/name" "drainplan"
    "app.kubernetes.io/instance" $root.Release.Name
    "app.kubernetes.io/version" $root.Chart.AppVersion
    "app.kubernetes.io/managed-by" $root.Release.Service
    "helm.sh/chart" (printf "%s-%s" $root.Chart.Name ($root.Chart.Version | replace "+" "_")) }}
{{- $_ := set $object.metadata "labels" (merge $labels ($object.metadata.labels | default dict)) }}
{{- if eq $object.kind "Deployment" }}
{{- include "drainplan.configure" (list $root $object) }}
{{- else if and (eq $object.kind "ClusterRole") (has $object.metadata.name (list "drainplan-controller" "drainplan-admin")) }}
{{- include "drainplan.configureRole" (list $root $object) }}
{{- else if eq $object.kind "DaemonSet" }}
{{- include "drainplan.configureReboot" (list $root $object.spec.template) }}
{{- else if and (eq $object.kind "Job") (eq $object.metadata.name "drainplan-hand-back") }}
{{- include "drainplan.configureJob" (list $root $object.spec.template) }}
{{- /* The Job reads as many objects as the controller does. */}}
{{- $_ := set (first $object.spec.template.spec.containers) "resources" $root.Values.resources }}
{{- else if eq $object.kind "Job" }}
{{- include "drainplan.configurePlanJob" (list $root $object.spec.template) }}
{{- else if and (eq $object.kind "ValidatingAdmissionPolicy") (eq $object.metadata.name "drainplan-removal") }}
{{- $condition := first $object.spec.matchConditions }}
{{- $_ := set $condition "expression" (replace "'drainplan'" (squote $root.Release.Name) $condition.expression) }}
{{- else if and (eq $object.kind "ValidatingAdmissionPolicy") (eq $object.metadata.name "drainplan-controller-pods") }}
{{- /* A plan with pods.surge moves the pods of any namespace. */}}
{{- if not (or $root.Values.components.surge (eq $root.Values.unblockNamespaces "*")) }}
{{- $_ := set (first $object.spec.variables) "expression" (include "drainplan.selectsNamespace" (list "unblockNamespaces" $root.Values.unblockNamespaces)) }}
{{- end }}
{{- else if and (eq $object.kind "ValidatingAdmissionPolicy") (eq $object.metadata.name "drainplan-blocking-budgets") }}
{{- with $budgets.namespaces }}
{{- $_ := set (first $object.spec.variables) "expression" (include "drainplan.selectsNamespace" (list "blockingBudgets.namespaces" .)) }}
{{- end }}
{{- else if eq $object.metadata.name "drainplan-blocking-budgets" }}
{{- $_ := set $object.spec "validationActions" (list (dig "action" "Warn" $budgets)) }}
{{- else if has $object.kind (list "PodMonitor" "PrometheusRule") }}
{{- $_ := merge $object.metadata.labels ($root.Values.monitoring.labels | default dict) }}
{{- else if or (eq $object.kind "CustomResourceDefinition") (eq $object.metadata.name "drainplan-jobs") }}
{{- /* The user's plans, or templates of Jobs, would be deleted with these. */}}
{{- $_ := set $object.metadata "annotations" (dict "helm.sh/resource-policy" "keep") }}
{{- else if eq $object.kind "NetworkPolicy" }}
{{- $rule := index $object.spec.ingress 0 }}
{{- with $root.Values.networkPolicy.from }}
{{- $_ := set $rule "from" . }}
{{- end }}
{{- with include "drainplan.port" $root }}
{{- $_ := set (index $rule.ports 0) "port" (atoi .) }}
{{- end }}
{{- end }}
{{- if $isWanted }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The value `components` as YAML, with the components that other values imply. */}}
{{- define "drainplan.components" }}
{{- $components := deepCopy .Values.components }}
{{- if .Values.unblockNamespaces }}
{{- if .Values.readOnly }}
{{- fail "unblockNamespaces lets the controller patch pods: remove it, or set readOnly=false" }}
{{- end }}
{{- $_ := mergeOverwrite $components (dict "surge" true "karpenter" true) }}
{{- end }}
{{- toYaml $components }}
{{- end }}

{{- /* The CEL expression that tests the namespace of a request. Takes (list value selector), with a label selector as in --unblock-namespaces. */}}
{{- define "drainplan.selectsNamespace" }}
{{- $value := index . 0 }}
{{- $tests := list }}
{{- /* A comma within parentheses separates values. */}}
{{- range regexFindAll `([^,(]|\([^)]*\)?)+` (trim (index . 1)) -1 }}
{{- $key := regexFind `[-\w./]+` . }}
{{- $label := printf "namespaceObject.metadata.?labels[?'%s']" $key }}
{{- $test := print $label ".hasValue()" }}
{{- if regexMatch `^ *[-\w./]+( *(!=|==?) *[-\w./]*| +(not)?in *\(( *[-\w./]* *,)* *[-\w./]* *\)) *$` . }}
{{- $values := regexReplaceAll `^.*[=(]|[) ]` . "" | splitList "," | toJson }}
{{- $test = printf "(%s && %s.value() in %s)" $test $label $values }}
{{- else if not (regexMatch `^ *!? *[-\w./]+ *$` .) }}
{{- fail (printf "%s: %q selects no labels; write for example team=shop, team!=shop, team in (shop,mail), team or !team" $value (trim .)) }}
{{- end }}
{{- $tests = append $tests (print (ternary "!" "" (regexMatch `!| notin *\(` .)) $test) }}
{{- end }}
{{- join " && " $tests }}
{{- end }}

{{- /* Sets the values in the ClusterRole of the controller, or of the authors of plans. Takes (list $ role). */}}
{{- define "drainplan.configureRole" }}
{{- $root := index . 0 }}
{{- $role := index . 1 }}
{{- $rbac := $root.Values.rbac }}
{{- if and $root.Values.readOnly (eq $role.metadata.name "drainplan-controller") }}
{{- $_ := set $role "rules" ($root.Files.Get "read-only-role.yaml" | fromYaml).rules }}
{{- end }}
{{- if not (dig "aggregateToAdmin" true $rbac) }}
{{- $_ := unset $role.metadata.labels "rbac.authorization.k8s.io/aggregate-to-admin" }}
{{- end }}
{{- range $rule := $role.rules }}
{{- if has "*/scale" $rule.resources }}
{{- with dig "scaleApiGroups" $rule.apiGroups $rbac }}
{{- $_ := set $rule "apiGroups" . }}
{{- else }}
{{- $_ := set $role "rules" (without $role.rules $rule) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "drainplan.image" }}
{{- $image := .Values.image }}
{{- if $image.digest }}
{{- printf "%s@%s" $image.repository $image.digest }}
{{- else }}
{{- printf "%s:%s" $image.repository ($image.tag | default .Chart.AppVersion) }}
{{- end }}
{{- end }}

{{- /* The port of the last --listen in extraArgs, if there is one. */}}
{{- define "drainplan.port" }}
{{- with regexFindAll "--listen=[^ ]*:[0-9]+" (join " " .Values.extraArgs) -1 }}
{{- regexFind "[0-9]+$" (last .) }}
{{- end }}
{{- end }}

{{- /* Sets the values in the Deployment. */}}
{{- define "drainplan.configure" }}
{{- $values := (index . 0).Values }}
{{- $deployment := index . 1 }}
{{- $pod := $deployment.spec.template }}
{{- $container := index $pod.spec.containers 0 }}
{{- include "drainplan.configurePod" (list (index . 0) $pod) }}
{{- $_ := set $container "resources" $values.resources }}
{{- $args := $container.args }}
{{- with $values.maxCordonedNodes }}
{{- $args = append $args (printf "--max-cordoned-nodes=%v" .) }}
{{- end }}
{{- with $values.unblockNamespaces }}
{{- $args = append $args (print "--unblock-namespaces=" .) }}
{{- end }}
{{- with $values.logLevel }}
{{- $args = append $args (printf "--log=%s" .) }}
{{- end }}
{{- if $values.readOnly }}
{{- $args = append $args "--read-only" }}
{{- end }}
{{- if not (dig "requirePlan" true $values.reboot) }}
{{- $args = append $args "--require-reboot-plan=false" }}
{{- end }}
{{- if $values.components.jobs }}
{{- $args = append $args "--jobs-namespace=drainplan-jobs" }}
{{- end }}
{{- $_ := set $container "args" $args }}
{{- include "drainplan.configurePrometheus" (list $values.prometheus $pod.spec) }}
{{- include "drainplan.configureProxy" (list $values.proxy $container) }}
{{- include "drainplan.configureNotifications" (list $values.notifications $pod.spec) }}
{{- $_ := set $container "args" (concat $container.args $values.extraArgs) }}
{{- with include "drainplan.port" (index . 0) }}
{{- $_ := set (index $container.ports 0) "containerPort" (atoi .) }}
{{- end }}
{{- $_ := set $deployment.spec "replicas" $values.replicas }}
{{- end }}

{{- /* Sets the image, the labels and the placement of a pod. Takes (list $ pod). */}}
{{- define "drainplan.configurePod" }}
{{- $values := (index . 0).Values }}
{{- $pod := index . 1 }}
{{- $container := first $pod.spec.containers }}
{{- $_ := set $container "image" (include "drainplan.image" (index . 0)) }}
{{- with $values.image.pullPolicy }}
{{- $_ := set $container "imagePullPolicy" . }}
{{- end }}
{{- $_ := merge $pod.spec.nodeSelector ($values.nodeSelector | default dict) }}
{{- $_ := mergeOverwrite $pod.spec.securityContext ($values.podSecurityContext | default dict) }}
{{- $_ := set $pod.metadata "labels" (merge $pod.metadata.labels $values.podLabels) }}
{{- $_ := set $pod.metadata "annotations" (merge $pod.metadata.annotations $values.podAnnotations) }}
{{- range $field := list "tolerations" "affinity" "imagePullSecrets" }}
{{- with index $values $field }}
{{- $_ := set $pod.spec $field . }}
{{- end }}
{{- end }}
{{- include "drainplan.limitArchitectures" (list (index . 0) $pod.spec) }}
{{- end }}

{{- /* Sets the same values in the pod of a Job. Takes (list $ pod). */}}
{{- define "drainplan.configureJob" }}
{{- $pod := index . 1 }}
{{- include "drainplan.configurePod" . }}
{{- /* Rules about other pods could keep this one from all nodes that have a controller. */}}
{{- with $pod.spec.affinity }}
{{- $_ := set $pod.spec "affinity" (pick . "nodeAffinity") }}
{{- end }}
{{- end }}

{{- /* Adds the flags for Prometheus, and mounts their files. Takes (list .Values.prometheus spec). */}}
{{- define "drainplan.configurePrometheus" }}
{{- $prometheus := index . 0 }}
{{- $pod := index . 1 }}
{{- $container := index $pod.containers 0 }}
{{- with $prometheus.url }}
{{- /* The error for a pattern in values.schema.json would repeat the password. */}}
{{- if not (regexMatch `^https?://(\[[^@/\s]+\]|[^:@/?\s]+)(:\d+)?([/?]\S*)?$` .) }}
{{- fail "prometheus.url must look like http://HOST:PORT or https://HOST/PATH, without a user name or password: put these into the Secret of prometheus.basicAuth" }}
{{- end }}
{{- $_ := set $container "args" (append $container.args (print "--prometheus-url=" .)) }}
{{- end }}
{{- with $prometheus.tenant }}
{{- $_ := required "prometheus.tenant needs prometheus.url" $prometheus.url }}
{{- $_ := set $container "args" (append $container.args (print "--prometheus-tenant=" .)) }}
{{- end }}
{{- $basicAuth := $prometheus.basicAuth | default dict }}
{{- if $basicAuth.secret }}
{{- $_ := required "prometheus.basicAuth needs prometheus.url" $prometheus.url }}
{{- if ($prometheus.token | default dict).secret }}
{{- fail "set only one of prometheus.token.secret and prometheus.basicAuth.secret" }}
{{- end }}
{{- range $file := list "username" "password" }}
{{- $items := list (dict "key" (index $basicAuth (print $file "Key") | default $file) "path" $file) }}
{{- $volume := dict "name" (print "prometheus-" $file) "secret" (dict "secretName" $basicAuth.secret "items" $items) }}
{{- include "drainplan.mountFile" (list $pod $volume $file) }}
{{- end }}
{{- end }}
{{- range $file, $defaultKey := dict "ca" "ca.crt" "token" "token" }}
{{- $source := index $prometheus $file | default dict }}
{{- if and (or $source.secret $source.configMap) (not $prometheus.url) }}
{{- fail (printf "prometheus.%s needs prometheus.url" $file) }}
{{- end }}
{{- include "drainplan.mountKey" (list $pod (print "prometheus." $file) $source (print "prometheus-" $file) $defaultKey) }}
{{- end }}
{{- end }}

{{- /* Mounts a key of a Secret or of a ConfigMap, if the value names one. Takes (list spec valueName value volumeName defaultKey). */}}
{{- define "drainplan.mountKey" }}
{{- $source := index . 2 }}
{{- $volume := dict "name" (index . 3) }}
{{- $file := splitList "-" $volume.name | last }}
{{- $items := list (dict "key" ($source.key | default (index . 4)) "path" $file) }}
{{- if and $source.secret $source.configMap }}
{{- fail (printf "set only one of %s.secret and %s.configMap" (index . 1) (index . 1)) }}
{{- else if $source.secret }}
{{- include "drainplan.mountFile" (list (index . 0) (set $volume "secret" (dict "secretName" $source.secret "items" $items)) $file) }}
{{- else if $source.configMap }}
{{- include "drainplan.mountFile" (list (index . 0) (set $volume "configMap" (dict "name" $source.configMap "items" $items)) $file) }}
{{- end }}
{{- end }}

{{- /* Sets HTTPS_PROXY and NO_PROXY. Takes (list .Values.proxy container). */}}
{{- define "drainplan.configureProxy" }}
{{- $proxy := index . 0 }}
{{- $container := index . 1 }}
{{- if and $proxy.url $proxy.secret }}
{{- fail "set only one of proxy.url and proxy.secret" }}
{{- else if or $proxy.url $proxy.secret }}
{{- $address := dict "name" "HTTPS_PROXY" }}
{{- if $proxy.secret }}
{{- $_ := set $address "valueFrom" (dict "secretKeyRef" (dict "name" $proxy.secret "key" ($proxy.key | default "url"))) }}
{{- else if not (regexMatch `^(https?|socks5h?)://[^@/\s]+/?$` $proxy.url) }}
{{- /* The error for a pattern in values.schema.json would repeat the password. */}}
{{- fail "proxy.url must look like http://HOST:PORT, without a user name or password: put an address with these into the Secret of proxy.secret" }}
{{- else }}
{{- $_ := set $address "value" $proxy.url }}
{{- end }}
{{- /* HTTPS_PROXY would apply to the API server, too. The kubelet fills in the address that the controller connects to. */}}
{{- $direct := concat (list "$(KUBERNETES_SERVICE_HOST)" ".svc" ".cluster.local") ($proxy.noProxy | default list) }}
{{- $_ := set $container "env" (concat $container.env (list $address (dict "name" "NO_PROXY" "value" (join "," $direct)))) }}
{{- else if $proxy.noProxy }}
{{- fail "proxy.noProxy needs proxy.url or proxy.secret" }}
{{- end }}
{{- end }}

{{- /* Adds the flags for notifications, and mounts the address. Takes (list .Values.notifications spec). */}}
{{- define "drainplan.configureNotifications" }}
{{- $notifications := index . 0 }}
{{- $pod := index . 1 }}
{{- $container := index $pod.containers 0 }}
{{- with $notifications.secret }}
{{- $items := list (dict "key" ($notifications.key | default "url") "path" "url") }}
{{- /* Without the Secret the controller still runs its plans, and warns. */}}
{{- include "drainplan.mountFile" (list $pod (dict "name" "notify-url" "secret" (dict "secretName" . "items" $items "optional" true)) "url") }}
{{- end }}
{{- $nodes := $notifications.eachNode | default dict }}
{{- if $nodes.enabled }}
{{- $_ := required "notifications.eachNode needs notifications.secret" $notifications.secret }}
{{- range $step, $default := dict "drain" "Draining node %s" "reboot" "Rebooting node %s" "uncordon" "Node %s is back from its reboot" }}
{{- /* Kubernetes reads $$ as $. */}}
{{- $text := dig $step $default $nodes | default "" | replace "$" "$$" }}
{{- $_ := set $container "args" (append $container.args (print "--message-template-" $step "=" $text)) }}
{{- end }}
{{- end }}
{{- with $notifications.format }}
{{- $_ := set $container "args" (append $container.args (print "--notify-format=" .)) }}
{{- end }}
{{- include "drainplan.mountKey" (list $pod "notifications.ca" ($notifications.ca | default dict) "notify-ca" "ca.crt") }}
{{- with $notifications.clusterName }}
{{- $_ := set $container "args" (append $container.args (print "--cluster-name=" .)) }}
{{- end }}
{{- end }}

{{- /* Mounts a volume NAME, and passes its file to the controller with --NAME-file. Takes (list spec volume file). */}}
{{- define "drainplan.mountFile" }}
{{- $pod := index . 0 }}
{{- $volume := index . 1 }}
{{- $container := index $pod.containers 0 }}
{{- $_ := set $pod "volumes" (append ($pod.volumes | default list) $volume) }}
{{- /* A whole directory: the kubelet does not update a file that is mounted with subPath. */}}
{{- $mount := dict "name" $volume.name "mountPath" (print "/etc/drainplan/" $volume.name) "readOnly" true }}
{{- $_ := set $container "volumeMounts" (append ($container.volumeMounts | default list) $mount) }}
{{- $_ := set $container "args" (append $container.args (printf "--%s-file=%s/%s" $volume.name $mount.mountPath (index . 2))) }}
{{- end }}

{{- /* Keeps a pod on the architectures of the image. Takes (list $ spec). */}}
{{- define "drainplan.limitArchitectures" }}
{{- $pod := index . 1 }}
{{- with (index . 0).Values.image.architectures }}
{{- $limit := dict "key" "kubernetes.io/arch" "operator" "In" "values" . }}
{{- $affinity := deepCopy ($pod.affinity | default dict) }}
{{- $nodes := $affinity.nodeAffinity | default dict }}
{{- /* A node must match only one term, so each term gets the limit. */}}
{{- $terms := ($nodes.requiredDuringSchedulingIgnoredDuringExecution | default dict).nodeSelectorTerms | default (list dict) }}
{{- range $terms }}
{{- $_ := set . "matchExpressions" (append (.matchExpressions | default list) $limit) }}
{{- end }}
{{- $_ := set $nodes "requiredDuringSchedulingIgnoredDuringExecution" (dict "nodeSelectorTerms" $terms) }}
{{- $_ := set $pod "affinity" (set $affinity "nodeAffinity" $nodes) }}
{{- end }}
{{- end }}

{{- /* Removes the keys without a value from a dict, at any depth. Helm does that only for keys that it has a value for. */}}
{{- define "drainplan.dropNulls" }}
{{- range $key, $value := . }}
{{- if kindIs "invalid" $value }}
{{- $_ := unset $ $key }}
{{- else if kindIs "map" $value }}
{{- include "drainplan.dropNulls" $value }}
{{- end }}
{{- end }}
{{- end }}
