# The values of the drainplan chart. Every value is optional, but you should set maxCordonedNodes. See docs/start/install.md.
# Create each Secret or ConfigMap first, in the namespace of the release, or the controller's pods do not start.
# The comment above a key is its entry in docs/reference/chart.md#values.

image:
  # The image of the controller and the reboot component. A published chart names its own.
  repository: drainplan-controller
  # Default: the version of the chart.
  tag: ""
  # A digest such as sha256:4f53…, which overrides the tag.
  digest: ""
  # Always, IfNotPresent or Never. Default: IfNotPresent.
  pullPolicy: ""
  # Keeps all pods on nodes of these architectures, such as [amd64].
  architectures: []
# Pull Secrets, such as [{name: registry}].
imagePullSecrets: []

# The number of controller pods. Only the leader drains nodes.
replicas: 2

# The controller runs no plan, and may not evict a pod or change a node. It only reports blocked drains and blocking PDBs.
readOnly: false

# How many nodes all plans together may keep cordoned: a number, or a percentage of all nodes. Begin with 20%. A percentage is rounded down, but
# allows at least one node. Default: no limit.
maxCordonedNodes: ""

# The controller moves the pods of these namespaces during the drains of other programs. Write a label selector such as "team=shop", or "*" for all.
# See docs/reference/chart.md#help-the-drains-of-other-programs.
unblockNamespaces: ""

# An admission policy for PDBs that can never allow an eviction.
blockingBudgets:
  # Warn, Deny or Ignore.
  action: Warn
  # A label selector for namespaces, such as "team". Default: all.
  namespaces: ""

# The log filter, such as debug or info,drainplan=debug. Default: info.
logLevel: ""

# More flags of `drainplan-controller --help`, such as [--kube-api-qps=50]. They override the chart's flags.
# If --listen changes the port, the chart uses that port.
extraArgs: []

# The resources of each controller pod.
resources:
  requests: {cpu: 50m, memory: 128Mi}
  limits: {memory: 1Gi}
# The controller's nodes. The chart adds `kubernetes.io/os: linux`.
nodeSelector: {}
# The controller's tolerations. Default: the taint of the control plane.
tolerations: []
# The controller's affinity.
affinity: {}
# More labels for the controller's pods.
podLabels: {}
# More annotations for the controller's pods.
podAnnotations: {}
# The security context of the controller's pods. They run as user 65532, unless OpenShift assigns one.
podSecurityContext: {}

networkPolicy:
  # Lets only Prometheus connect to the controller. Outgoing connections are not limited.
  enabled: true
  # The peers that may connect. Default: the namespace monitoring, and namespaces with the label metrics=enabled.
  from: []

# See docs/reference/security.md.
rbac:
  # The API groups in which the controller may read how many pods a resource wants, such as [postgresql.cnpg.io].
  scaleApiGroups: ["*"]
  # Lets each `admin` of the whole cluster write plans. If false, bind the ClusterRole drainplan-admin yourself.
  aggregateToAdmin: true
  # Lets the controller read the Leases of nodes, to see that the control plane is alive.
  nodeLeases: true
  # Limits the controller's patches of nodes and plans. Exempt the controller from mutating webhooks, because their additions are refused too.
  limitPatches: true

crds:
  # Installs and upgrades the CRD. `helm uninstall` keeps it.
  enabled: true

# The Prometheus server for spec.checks. New credentials need no restart.
prometheus:
  # For example http://prometheus-operated.monitoring.svc:9090, without a password. Redirects are not followed.
  url: ""
  # The header X-Scope-OrgID, for Mimir or Cortex.
  tenant: ""
  # The ConfigMap or Secret with the CA certificate.
  ca:
    configMap: ""
    secret: ""
    key: ca.crt
  # The Secret with a bearer token.
  token:
    secret: ""
    key: token
  # Instead of a token: the Secret with a user and a password.
  basicAuth:
    secret: ""
    usernameKey: username
    passwordKey: password

# The proxy for https addresses of Prometheus and the chat, but not of the API server.
proxy:
  # For example http://proxy.example.com:3128.
  url: ""
  # Instead of url: a Secret with the address. Restart the controller after a change.
  secret: ""
  # The key in that Secret.
  key: url
  # Addresses to reach directly, besides .svc and .cluster.local, such as [.example.com, 10.0.0.0/8].
  noProxy: []

# See docs/guides/monitoring.md#chat-messages.
notifications:
  # The Secret with the URL of the webhook. A new URL needs no restart.
  secret: ""
  # The key in that Secret.
  key: url
  # The cluster's name in the messages.
  clusterName: ""
  # Three more messages for each rebooted node. Set drain, reboot or uncordon to replace a text, as in `drain: Draining node %s`. An empty text sends
  # nothing.
  eachNode:
    enabled: false
  # slack, teams or google-chat. Default: the host decides, or else slack. With shoutrrr, a generic URL gets the requests that kured sends. If a text
  # of eachNode is then the JSON body, no other message is sent.
  format: ""
  # The ConfigMap or Secret with the certificate of a private CA.
  ca:
    configMap: ""
    secret: ""
    key: ca.crt

# See docs/guides/monitoring.md.
monitoring:
  # Creates a PodMonitor for the controller.
  podMonitor: false
  # Creates a PrometheusRule with the alerts.
  alerts: false
  # Creates an alert for each node in progress, to mute its other alerts.
  nodeInProgress: false
  # Creates a ConfigMap with the dashboard, for Grafana's sidecar.
  dashboard: false
  # Labels of the PodMonitor and the PrometheusRule. kube-prometheus-stack needs {release: NAME-OF-ITS-RELEASE}.
  labels: {}

# Each component needs more rights. See docs/reference/security.md#optional-components.
components:
  # Lets a plan with pods.surge move the pods of any namespace, so that their replacements start first.
  surge: false
  # Lets a plan restart pods (`allow: [Restart]`), and delete pods at a node's deadline (`onNodeTimeout: DeletePods`).
  deletePods: false
  # Labels drifted nodes, and lets a plan say when Karpenter replaces them (`waitFor: Replacement`).
  karpenter: false
  # Runs the DaemonSet that labels and reboots nodes.
  reboot: false
  # Lets a plan run Jobs for each node. The controller can then become root on all nodes.
  jobs: false

# The sentinel and the reboot command run as root on the machine, in `sh -c`. See docs/guides/reboots.md.
reboot:
  # If false, the pod runs no command. See docs/guides/reboots.md#without-privileges.
  privileged: true
  # debian, redhat, suse, fedora-coreos, flatcar, microos, azure-linux or nixos. See docs/guides/reboots.md#operating-systems.
  system: debian
  # The machine needs a reboot while it has this file. Default: the file of reboot.system.
  sentinelFile: ""
  # Instead of a file: a command that exits with 0 if a reboot is needed, and with 1 if not.
  sentinelCommand: ""
  # How often the sentinel is checked: 1 to 86400. Default: 10, but for a command 300 on redhat and 60 on fedora-coreos.
  sentinelIntervalSeconds: null
  # The resources of the container that runs the commands. Default: requests of 1m and 8Mi, and a limit of 256Mi.
  resources: {}
  # The resources of the other container. Both values are merged into the defaults.
  agentResources: {}
  # Default: systemctl reboot.
  rebootCommand: ""
  # The nodes of the component and of its plan. Default: all Linux nodes.
  nodeSelector: {}
  # Default: all taints are tolerated.
  tolerations: []
  # The pod's affinity.
  affinity: {}
  # More labels for the pod.
  podLabels: {}
  # More annotations for the pod.
  podAnnotations: {}
  # Default: system-node-critical.
  priorityClassName: ""
  # Pull Secrets in the namespace drainplan-reboot. Default: the top-level imagePullSecrets.
  imagePullSecrets: []
  # Reports a needed reboot as an error if no repeating plan for reboots exists. Set false if you only run `kubectl drainplan reboot`.
  requirePlan: true
  # The DrainPlan drainplan-reboot. Without a plan, no node is rebooted.
  plan:
    # Creates the plan. Default: false. If you set spec, set this value too.
    enabled: null
    # Gives a running Job ten minutes, but at most half of timeouts.node.
    awaitJobs: true
    # Your fields of the plan. Without windows, nodes are rebooted at any time. With several nodes at once and no nodes.names, pace.order defaults to
    # Fastest. See docs/guides/reboots.md#the-plan-for-reboots.
    spec: {}
