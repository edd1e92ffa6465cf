# Values of the drainplan chart. Every field is optional.

image:
  repository: drainplan-controller
  # Default: the version of the chart
  tag: ""
  # For example sha256:4f53…; it takes precedence over the tag
  digest: ""
  # Always, IfNotPresent or Never. Default: IfNotPresent
  pullPolicy: ""
imagePullSecrets: []

# One replica drains nodes; the others take over when it fails.
replicas: 2

# Runs no DrainPlan, and has no permission to evict a pod or to change a node. The controller then only explains the drains of other
# programs, and reports budgets that would block a drain.
readOnly: false

# Maximum number of nodes that all plans together keep cordoned: a number, or a percentage of all nodes such as 20%.
# Default: no limit
maxCordonedNodes: ""

# The log filter, for example info, debug or info,drainplan=debug. Default: info
logLevel: ""

# More flags of `drainplan-controller --help`, for example [--kube-api-qps=200]. They override those that the chart sets.
# With ["--listen=[::]:9090"] the probes, the PodMonitor and the NetworkPolicy use that port, too.
extraArgs: []

resources:
  requests: {cpu: 50m, memory: 128Mi}
  limits: {memory: 1Gi}
nodeSelector: {}
tolerations: []
affinity: {}
podLabels: {}
podAnnotations: {}

networkPolicy:
  # Only Prometheus may connect to the controller.
  enabled: true
  # The peers that may connect. Default: the namespace monitoring, and namespaces with the label metrics: enabled
  from: []

crds:
  # Installs and upgrades the DrainPlan resource. `helm uninstall` keeps it, because all plans would be deleted with it.
  enabled: true

# The Prometheus that answers the queries of plans (checks). The Secrets and the ConfigMap are in the namespace of the release.
prometheus:
  # For example http://prometheus-operated.monitoring.svc:9090. It may have a path prefix and parameters.
  url: ""
  # The tenant of Mimir or Cortex, for the header X-Scope-OrgID
  tenant: ""
  # The CA certificate for an https URL: the name of a ConfigMap or of a Secret, and the key in it
  ca:
    configMap: ""
    secret: ""
    key: ca.crt
  # A bearer token: the name of a Secret, and the key in it
  token:
    secret: ""
    key: token
  # Basic authentication instead of a token: the name of a Secret, and the keys in it
  basicAuth:
    secret: ""
    usernameKey: username
    passwordKey: password

# The proxy for https addresses of Prometheus and of notifications (HTTPS_PROXY). The API server is always reached directly.
proxy:
  # For example http://proxy.example.com:3128
  url: ""
  # Instead of url, for an address with a password: the name of a Secret in the namespace of the release, and the key in it
  secret: ""
  key: url
  # More hosts, domains and networks to reach directly (NO_PROXY), besides .svc and .cluster.local. Example: [.example.com, 10.0.0.0/8]
  noProxy: []

# Messages about plans, for Slack or another receiver of its webhooks.
notifications:
  # The address of the webhook: the name of a Secret in the namespace of the release, and the key in it
  secret: ""
  key: url
  # The name of this cluster in the messages
  clusterName: ""

# For clusters with the Prometheus Operator and Grafana.
monitoring:
  podMonitor: false
  alerts: false
  # A ConfigMap that the sidecar of Grafana loads
  dashboard: false
  # Labels of the PodMonitor and the PrometheusRule. kube-prometheus-stack ignores both without {release: NAME-OF-ITS-RELEASE}
  labels: {}

# Optional parts with more permissions. manifests/components explains each.
components:
  # Moves a pod with an extra replica of its Deployment (pods.surge)
  surge: false
  # Deletes pods at a node's deadline (onNodeTimeout: DeletePods)
  deletePods: false
  # Reboots nodes that need it, as kured does
  reboot: false
  # Runs Jobs for each node (jobs), from templates in the namespace drainplan-jobs. The controller can then become root on all nodes.
  jobs: false

# For components.reboot. Both commands run on the machine itself, in `sh -c`.
reboot:
  # Exits with 0 if the machine needs a reboot, and with 1 if not. Default: test -e /var/run/reboot-required
  sentinelCommand: ""
  # Default: systemctl reboot
  rebootCommand: ""
  # An image with busybox, for example from your own registry. Default: busybox:1.37
  helperImage: ""
  # The nodes that get the privileged pod. Default: all with Linux
  nodeSelector: {}
  # Default: all taints are tolerated
  tolerations: []
  # Secrets in the namespace drainplan-reboot, such as [{name: registry}]. Default: as in imagePullSecrets
  imagePullSecrets: []
  # The DrainPlan drainplan-reboot, which drains and reboots each node that needs it. Without a plan no node is rebooted.
  plan:
    enabled: false
    # Fields of the plan's spec, over the defaults in docs/kured.md. Without windows, nodes are rebooted at any time. Example:
    # {windows: [{schedule: "0 22 * * SAT", duration: 8h, timeZone: Europe/Berlin}], pods: {emptyDir: Evict}}
    # With a pace.maxConcurrentNodes above 1, or a percentage, pace.order is Fastest unless you set it or nodes.names.
    spec: {}
