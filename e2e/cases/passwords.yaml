# Objects with a password in each place that can have one, for dump.rs. Each password begins with hunter2, and names its place.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, annotations: {example.dev/token: hunter2-annotation}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}, annotations: &annotations {example.dev/token: hunter2-template-annotation}}
      spec: &pod
        automountServiceAccountToken: false
        imagePullSecrets: [{name: hunter2-pull-secret}]
        volumes:
        - {name: cache, emptyDir: {}}
        - {name: data, hostPath: {path: /srv/data, type: DirectoryOrCreate}}
        - {name: csi, csi: {driver: vault.example.dev, volumeAttributes: {token: hunter2-csi}}}
        - {name: flex, flexVolume: {driver: example/cifs, options: {password: hunter2-flex}}}
        initContainers:
        - name: init
          image: registry.example/init:1
          command: [hunter2-init-command]
          args: [hunter2-init-argument]
          env: [{name: PASSWORD, value: hunter2-init-variable}]
        containers:
        - &container
          name: main
          image: registry.example/hunter2-image:1
          command: [hunter2-command]
          args: [--password=hunter2-argument]
          # The managed fields repeat the names of variables.
          env: [{name: PASSWORD, value: hunter2-variable}, {name: hunter2-name-of-variable}]
          envFrom: [{secretRef: {name: hunter2-secret}}]
          volumeMounts: [{name: data, mountPath: /var/lib/data, subPath: web}, {name: cache, mountPath: /cache}]
          readinessProbe: {initialDelaySeconds: 1, exec: {command: [hunter2-readiness]}}
          livenessProbe: {httpGet: {port: 80, path: /hunter2-path, httpHeaders: [{name: Authorization, value: hunter2-header}]}}
          startupProbe: {exec: {command: [hunter2-startup]}}
          lifecycle:
            postStart: {exec: {command: [hunter2-post-start]}}
            preStop: {exec: {command: [sh, -c, "leave --password hunter2-pre-stop; sleep 17"]}}
        - name: proxy
          image: registry.example/proxy:1
          readinessProbe: {httpGet: {port: 80, httpHeaders: [{name: Authorization, value: hunter2-readiness-header}]}}
          lifecycle: {preStop: {httpGet: {port: 80, httpHeaders: [{name: Authorization, value: hunter2-hook-header}]}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: queue}
  spec:
    selector: {matchLabels: {app: queue}}
    template: {metadata: {labels: {app: queue}, annotations: *annotations}, spec: *pod}
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: old}
  spec:
    template: {metadata: {labels: {app: old}, annotations: *annotations}, spec: *pod}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: reboots}
  spec:
    selector: {matchLabels: {app: reboots}}
    template:
      metadata: {labels: {app: reboots}, annotations: *annotations}
      spec:
        automountServiceAccountToken: false
        containers:
        - name: main
          image: registry.example/mirror:1
          command: [/usr/bin/kured, "--notify-url=slack://hunter2-kured-command@channel"]
          args: ["--slack-hook-url=https://hooks.example/hunter2-kured-argument"]
          env: [{name: KURED_NOTIFY_URL, value: "slack://hunter2-kured-variable@channel"}]
- apiVersion: batch/v1
  kind: Job
  metadata: {name: migration}
  spec:
    backoffLimit: 0
    template:
      metadata: {labels: {app: migration}, annotations: *annotations}
      spec: {<<: *pod, restartPolicy: Never}
# No node takes this pod, so no kubelet overwrites the messages in its status.
- apiVersion: v1
  kind: Pod
  metadata: {name: crashed, annotations: *annotations}
  spec: {<<: *pod, nodeSelector: {pool: none}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: web, annotations: {example.dev/token: hunter2-budget, meta.helm.sh/release-name: shop}}
  spec: {selector: {matchLabels: {app: web}}, minAvailable: 2}
- apiVersion: v1
  kind: Service
  metadata: {name: logs, annotations: {example.dev/token: hunter2-service}}
  spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: logs}, ports: [{port: 80}]}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: queue, annotations: {example.dev/token: hunter2-autoscaler}}
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: queue}, maxReplicas: 3}
