# What a kubelet does with the pods bound to its node. Annotations of the pod,
# sim.drainplan.dev/*, change it; README.md beside this folder lists them.
# At most one stage may fit a pod: among several kwok draws lots. A delay is
# counted anew at every change of the pod, so each is computed from the time in
# the pod; times there are whole seconds, so a fresh one counts as now.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-run
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.status.phase == "Pending" and .metadata.deletionTimestamp == null)
          | .metadata.annotations // {}
          | select(."sim.drainplan.dev/start" != "never" and ."sim.drainplan.dev/ready" != "never")
  steps:
  - patch:
      subresource: status
      root: status
      template: |
        {{ $now := Now }}
        {{ $late := hasKey (or .metadata.annotations dict) "sim.drainplan.dev/ready-after" }}
        {{ $names := list }}
        {{ range .spec.containers }}{{ $names = append $names .name }}{{ end }}
        {{ $unready := printf "containers with unready status: [%s]" (join " " $names) | Quote }}
        {{ $true := dict }}
        {{ range .status.conditions }}{{ if eq .status "True" }}{{ $_ := set $true .type true }}{{ end }}{{ end }}
        {{ $gated := false }}
        {{ range .spec.readinessGates }}{{ if not (hasKey $true .conditionType) }}{{ $gated = true }}{{ end }}{{ end }}
        phase: Running
        startTime: {{ $now | Quote }}
        conditions:
        {{ range list "PodScheduled" "PodReadyToStartContainers" "Initialized" }}
        {{ if not (hasKey $true .) }}
        - type: {{ . }}
          status: "True"
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        {{ end }}
        - type: ContainersReady
          lastTransitionTime: {{ $now | Quote }}
          {{ if $late }}
          status: "False"
          reason: ContainersNotReady
          message: {{ $unready }}
          {{ else }}
          status: "True"
          {{ end }}
        - type: Ready
          lastTransitionTime: {{ $now | Quote }}
          {{ if $late }}
          status: "False"
          reason: ContainersNotReady
          message: {{ $unready }}
          {{ else if $gated }}
          status: "False"
          reason: ReadinessGatesNotReady
          {{ else }}
          status: "True"
          {{ end }}
        initContainerStatuses:
        {{ range .spec.initContainers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: true
          restartCount: 0
          {{ if eq (or .restartPolicy "") "Always" }}
          started: true
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ else }}
          started: false
          state: {terminated: {exitCode: 0, reason: Completed, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ end }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: {{ not $late }}
          started: true
          restartCount: 0
          state: {running: {startedAt: {{ $now | Quote }}}}
        {{ end }}
        {{ $nodeIPs := NodeIPsWith .spec.nodeName }}
        {{ with $nodeIPs }}
        hostIP: {{ index . 0 | Quote }}
        hostIPs:
        {{ range . }}
        - ip: {{ . | Quote }}
        {{ end }}
        {{ end }}
        {{ $podIPs := PodIPsWith .spec.nodeName (or .spec.hostNetwork false) (or .metadata.uid "") (or .metadata.name "") (or .metadata.namespace "") }}
        {{ with $podIPs }}
        podIP: {{ index . 0 | Quote }}
        podIPs:
        {{ range . }}
        - ip: {{ . | Quote }}
        {{ end }}
        {{ end }}
---
# Ready at last: after ready-after, after a node came back, after its readiness
# gates were opened, or when a test has taken `ready: never` away.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-ready
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.status.phase == "Running" and .metadata.deletionTimestamp == null)
          | select((.metadata.annotations // {})."sim.drainplan.dev/ready" != "never")
          | [.status.conditions[]? | select(.status == "True") | .type] as $true
          | select($true | index("Ready") == null)
          | select([.spec.readinessGates[]?.conditionType] - $true == [])
  delay:
    durationMilliseconds: 0
    durationFrom:
      jq:
        expression: |
          def milliseconds: [scan("([0-9.]+)(ms|h|m|s)") | (.[0] | tonumber) * {h: 3600000, m: 60000, s: 1000, ms: 1}[.[1]]] | add;
          (.metadata.annotations["sim.drainplan.dev/ready-after"] | milliseconds) as $delay
          | ((now - (.status.startTime | fromdate)) * 1000) as $age
          | if $age < 1200 then $delay else $delay - $age end
          | "\(floor)ms"
  steps:
  - patch:
      subresource: status
      root: status
      template: |
        {{ $now := Now }}
        {{ $started := or .status.startTime $now }}
        conditions:
        - type: ContainersReady
          status: "True"
          reason: null
          message: null
          lastTransitionTime: {{ $now | Quote }}
        - type: Ready
          status: "True"
          reason: null
          message: null
          lastTransitionTime: {{ $now | Quote }}
        containerStatuses:
        {{ $restarts := 0 }}
        {{ range .status.containerStatuses }}{{ $restarts = .restartCount }}{{ end }}
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: true
          started: true
          restartCount: {{ $restarts }}
          state: {running: {startedAt: {{ $started | Quote }}}}
        {{ end }}
---
# Never Ready: the containers have run, failed and been restarted, and wait.
# A pod that is Ready already breaks the moment it gets the annotation.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-crash
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.status.phase == "Pending" or .status.phase == "Running")
          | select(.metadata.deletionTimestamp == null)
          | select(.metadata.annotations."sim.drainplan.dev/ready" == "never")
          | select(.status.phase == "Running" or .metadata.annotations."sim.drainplan.dev/start" != "never")
          | select([.status.containerStatuses[]? | select(.state.waiting.reason == "CrashLoopBackOff")] == [])
  steps:
  - patch:
      subresource: status
      root: status
      template: |
        {{ $now := Now }}
        {{ $pod := .metadata.name }}
        phase: Running
        startTime: {{ or .status.startTime $now | Quote }}
        conditions:
        {{ $true := dict }}
        {{ range .status.conditions }}{{ if eq .status "True" }}{{ $_ := set $true .type true }}{{ end }}{{ end }}
        {{ range list "PodScheduled" "PodReadyToStartContainers" "Initialized" }}
        {{ if not (hasKey $true .) }}
        - type: {{ . }}
          status: "True"
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        {{ end }}
        {{ $names := list }}
        {{ range .spec.containers }}{{ $names = append $names .name }}{{ end }}
        {{ $unready := printf "containers with unready status: [%s]" (join " " $names) | Quote }}
        {{ range list "ContainersReady" "Ready" }}
        - type: {{ . }}
          status: "False"
          reason: ContainersNotReady
          message: {{ $unready }}
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          started: false
          restartCount: 3
          state:
            waiting:
              reason: CrashLoopBackOff
              message: {{ printf "back-off 40s restarting failed container=%s pod=%s" .name $pod | Quote }}
          lastState:
            terminated: {exitCode: 1, reason: Error, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}
        {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-complete
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.status.phase == "Running" and .metadata.deletionTimestamp == null)
          | select(.metadata.annotations."sim.drainplan.dev/complete-after")
          | select(
              ([.status.conditions[]? | select(.type == "Ready" and .status == "True")] != [])
              or ([.status.containerStatuses[]? | select(.state.waiting.reason == "CrashLoopBackOff")] != [])
            )
  delay:
    durationMilliseconds: 0
    durationFrom:
      jq:
        expression: |
          def milliseconds: [scan("([0-9.]+)(ms|h|m|s)") | (.[0] | tonumber) * {h: 3600000, m: 60000, s: 1000, ms: 1}[.[1]]] | add;
          (.metadata.annotations["sim.drainplan.dev/complete-after"] | milliseconds) as $delay
          | ((now - (.status.startTime | fromdate)) * 1000) as $age
          | if $age < 1200 then $delay else $delay - $age end
          | "\(floor)ms"
  steps:
  - patch:
      subresource: status
      root: status
      template: |
        {{ $now := Now }}
        {{ $started := or .status.startTime $now }}
        {{ $code := or (index .metadata.annotations "sim.drainplan.dev/exit-code") "0" }}
        phase: {{ if eq $code "0" }}Succeeded{{ else }}Failed{{ end }}
        conditions:
        {{ range list "ContainersReady" "Ready" }}
        - type: {{ . }}
          status: "False"
          reason: PodCompleted
          message: null
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        - type: PodReadyToStartContainers
          status: "False"
          lastTransitionTime: {{ $now | Quote }}
        - type: Initialized
          status: "True"
          reason: PodCompleted
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          started: false
          restartCount: 0
          state: {terminated: {exitCode: {{ $code }}, reason: {{ if eq $code "0" }}Completed{{ else }}Error{{ end }}, startedAt: {{ $started | Quote }}, finishedAt: {{ $now | Quote }}}}
        {{ end }}
---
# The kubelet's last word.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-confirm
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.metadata.deletionTimestamp != null and .metadata.deletionGracePeriodSeconds != 0)
          | select((.metadata.annotations // {})."sim.drainplan.dev/terminate" != "never")
          | select((.metadata.finalizers // []) == [])
  delay:
    durationMilliseconds: 0
    durationFrom:
      jq:
        expression: |
          def milliseconds: [scan("([0-9.]+)(ms|h|m|s)") | (.[0] | tonumber) * {h: 3600000, m: 60000, s: 1000, ms: 1}[.[1]]] | add;
          (.metadata.annotations["sim.drainplan.dev/terminate-after"] | milliseconds) as $delay
          | ((.metadata.deletionTimestamp | fromdate) - (.metadata.deletionGracePeriodSeconds // 0)) as $deleted
          | ((now - $deleted) * 1000) as $age
          | if $age < 1200 then $delay else $delay - $age end
          | "\(floor)ms"
  steps:
  - delete: true
---
# The server sets the grace to 0 before it removes a pod, and leaves the pod so if it dies in between. Any update then removes the pod.
# kwok deletes by name, which could hit the next pod of a StatefulSet, so this is a patch with the uid.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-confirm-again
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.metadata.deletionGracePeriodSeconds == 0)
          | select((.metadata.annotations // {})."sim.drainplan.dev/terminate" != "never")
          | select((.metadata.finalizers // []) == [])
  delay: {durationMilliseconds: 1000}
  steps:
  - patch:
      root: metadata
      template: |
        uid: {{ .metadata.uid | Quote }}
        annotations: {sim.drainplan.dev/confirmed: "true"}
---
# With a finalizer the object stays, its grace now 0: that pod is confirmed and left alone. What kubelets say of every pod
# before that lasts then: its containers have ended, and its phase is a final one.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-confirm-held
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - jq:
        operator: Exists
        key: |
          select(.metadata.deletionTimestamp != null and .metadata.deletionGracePeriodSeconds != 0)
          | select((.metadata.annotations // {})."sim.drainplan.dev/terminate" != "never")
          | select((.metadata.finalizers // []) != [])
  delay:
    durationMilliseconds: 0
    durationFrom:
      jq:
        expression: |
          def milliseconds: [scan("([0-9.]+)(ms|h|m|s)") | (.[0] | tonumber) * {h: 3600000, m: 60000, s: 1000, ms: 1}[.[1]]] | add;
          (.metadata.annotations["sim.drainplan.dev/terminate-after"] | milliseconds) as $delay
          | ((.metadata.deletionTimestamp | fromdate) - (.metadata.deletionGracePeriodSeconds // 0)) as $deleted
          | ((now - $deleted) * 1000) as $age
          | if $age < 1200 then $delay else $delay - $age end
          | "\(floor)ms"
  steps:
  - patch:
      subresource: status
      root: status
      template: |
        {{ $now := Now }}
        {{ $started := or .status.startTime $now }}
        phase: Failed
        conditions:
        {{ range list "ContainersReady" "Ready" }}
        - type: {{ . }}
          status: "False"
          reason: PodFailed
          message: null
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          started: false
          restartCount: 0
          state: {terminated: {exitCode: 137, reason: Error, startedAt: {{ $started | Quote }}, finishedAt: {{ $now | Quote }}}}
        {{ end }}
  - delete: true
