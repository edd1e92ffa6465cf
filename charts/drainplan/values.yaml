# The values of the drainplan chart. Every value is optional, but you should set maxCordonedNodes. See docs/start/install.md.
# The comment above a key is its entry in docs/reference/values.md.

image:
  # The image of the controller and of the reboot component. A published chart names its own image.
  repository: drainplan-controller
  # The tag of the image. Default: the version of the chart.
  tag: ""
  # The digest of the image, for example sha256:4f53…. If you set a digest, the tag is ignored.
  digest: ""
  # Always, IfNotPresent or Never. Default: IfNotPresent.
  pullPolicy: ""
  # The architectures of the image, such as [amd64]. All pods of the chart keep to such nodes. An empty list means no limit.
  architectures: []
# The pull Secrets for the image, such as [{name: registry}].
imagePullSecrets: []

# The number of controller pods. One pod is the leader and drains nodes. Another pod takes over if the leader fails.
replicas: 2

# If true, the controller runs no DrainPlan, and has no RBAC right to evict a pod or to change a node. It only explains the drains of
# other programs, and reports PodDisruptionBudgets that would block a drain.
readOnly: false

# How many nodes all plans together may keep cordoned (--max-cordoned-nodes): a number, or a percentage of all nodes.
# Begin with 20%. A percentage is rounded down, but always allows one node: 20% is 2 of 14 nodes, and 1 of 3 nodes.
# Default: no limit.
maxCordonedNodes: ""

# The namespaces in which the controller starts replacements first during the drains of other programs, as `kubectl drainplan unblock` does.
# Write a label selector such as "team=shop", or "*" for all namespaces. This also switches on components.karpenter, and lets the
# controller change the owners of pods in these namespaces. A plan with pods.surge needs components.surge for the other namespaces.
# See docs/guides/stuck-upgrade.md. Default: no namespace.
unblockNamespaces: ""

# An admission policy for the PodDisruptionBudgets that can never allow an eviction. See docs/reference/chart.md#warn-of-blocking-pdbs.
blockingBudgets:
  # Warn whoever writes such a PDB, Deny the request, or Ignore it.
  action: Warn
  # A label selector for the namespaces in which the policy applies, such as "team". Default: all namespaces.
  namespaces: ""

# The log filter, for example info, debug or info,drainplan=debug. Default: info.
logLevel: ""

# More flags for the controller, for example [--kube-api-qps=50]. `drainplan-controller --help` lists all flags.
# These flags override the flags that the chart sets.
# If you change the port with ["--listen=[::]:9090"], the probes, the PodMonitor and the NetworkPolicy use the new port too.
extraArgs: []

# The resources of each pod of the controller.
resources:
  requests: {cpu: 50m, memory: 128Mi}
  limits: {memory: 1Gi}
# The nodes for the controller. The chart adds `kubernetes.io/os: linux`.
nodeSelector: {}
# The tolerations of the controller. Your list replaces the default, which tolerates the taint of the control plane.
tolerations: []
# The affinity of the controller's pods.
affinity: {}
# More labels for the controller's pods.
podLabels: {}
# More annotations for the controller's pods.
podAnnotations: {}
# The security context of the controller's pods. They run as the user of the image, 65532, or as the user that OpenShift assigns. Example: {runAsUser: 1000}.
podSecurityContext: {}

networkPolicy:
  # Creates a NetworkPolicy, so that only Prometheus can connect to the controller. Outgoing connections are not limited.
  enabled: true
  # The NetworkPolicy peers that may connect. Default: the namespace monitoring, and namespaces with the label metrics: enabled.
  from: []

# The rights that the chart grants. The defaults keep all features. See docs/reference/security.md.
rbac:
  # The API groups in which the controller may read the scale of a resource that owns pods, for example [postgresql.cnpg.io], or [].
  # For other groups it does not know how many pods such a resource wants.
  scaleApiGroups: ["*"]
  # Lets everybody who is `admin` in the whole cluster write plans. If false, bind the ClusterRole drainplan-admin yourself.
  aggregateToAdmin: true
  # Creates a Role in kube-node-lease, with which the controller sees that the other control-plane nodes are alive.
  nodeLeases: true
  # Creates the admission policies that limit the controller's patches of nodes and plans.
  # They also refuse what a mutating webhook adds to these patches, so exempt the controller from such a webhook.
  limitPatches: true

crds:
  # Installs and upgrades the DrainPlan CRD. `helm uninstall` keeps the CRD, because deleting a CRD deletes all its objects.
  enabled: true

# The Prometheus server that answers the queries in a plan's spec.checks.
# Create the Secrets and the ConfigMap first, in the namespace of the release. The controller's pods do not start without them.
# New credentials need no restart.
prometheus:
  # For example http://prometheus-operated.monitoring.svc:9090. The URL may have a path prefix and parameters, but no password. Redirects are not followed.
  url: ""
  # The tenant of Mimir or Cortex, for the header X-Scope-OrgID.
  tenant: ""
  # The CA certificate for an https URL: the name of a ConfigMap or of a Secret, and the key in it.
  ca:
    configMap: ""
    secret: ""
    key: ca.crt
  # A bearer token: the name of a Secret, and the key in it.
  token:
    secret: ""
    key: token
  # Basic authentication instead of a token: the name of a Secret, and the keys in it.
  basicAuth:
    secret: ""
    usernameKey: username
    passwordKey: password

# The proxy for https addresses of Prometheus and of notifications (HTTPS_PROXY). The API server is always reached directly.
proxy:
  # For example http://proxy.example.com:3128.
  url: ""
  # Instead of url, for an address with a password: the name of a Secret in the namespace of the release. Restart the controller after you change it.
  secret: ""
  # The key of the address in that Secret.
  key: url
  # More hosts, domains and networks to reach directly (NO_PROXY), besides .svc and .cluster.local. Example: [.example.com, 10.0.0.0/8].
  noProxy: []

# Chat messages about plans, for Slack, Teams, Discord and others. See docs/guides/monitoring.md#chat-messages for the forms of the URL.
notifications:
  # The name of a Secret that contains the URL of the webhook. Create it first, in the namespace of the release. A new URL needs no restart.
  secret: ""
  # The key of the URL in that Secret.
  key: url
  # The name of this cluster in the messages.
  clusterName: ""
  # Three more messages for each node that a plan reboots. To replace a text, set drain, reboot or uncordon here, for example
  # `drain: Draining node %s`. An empty text switches that message off.
  eachNode:
    enabled: false
  # slack, teams or google-chat. Default: the host of the URL decides, and an unknown host gets the format of Slack.
  # With shoutrrr, a generic URL gets the requests that kured sends. If a text of eachNode is then the JSON body, no other message is sent.
  format: ""
  # The certificate of a private CA: the name of a ConfigMap or of a Secret, and the key in it. Default: the public CAs.
  ca:
    configMap: ""
    secret: ""
    key: ca.crt

# Monitoring of the controller, for clusters with the Prometheus Operator and Grafana. See docs/guides/monitoring.md.
monitoring:
  # Creates a PodMonitor, so that Prometheus scrapes the controller.
  podMonitor: false
  # Creates a PrometheusRule with the alerts.
  alerts: false
  # Creates an alert for each node in progress, with which Alertmanager can mute the other alerts about that node.
  nodeInProgress: false
  # Creates a ConfigMap with the dashboard, which the sidecar of Grafana loads.
  dashboard: false
  # Labels of the PodMonitor and the PrometheusRule. kube-prometheus-stack ignores both without {release: NAME-OF-ITS-RELEASE}.
  labels: {}

# Optional components. Each component needs more RBAC rights. See docs/reference/security.md#optional-components.
components:
  # Lets a plan start the replacement of a blocked pod before its eviction (spec.pods.surge). The controller may then change the owner of
  # a pod in any namespace. See docs/reference/moves.md.
  surge: false
  # Lets a plan restart pods (allow: [Restart]), and delete those that are still on a node at its deadline (spec.onNodeTimeout: DeletePods).
  deletePods: false
  # Labels the nodes whose NodeClaim has drifted, and lets a plan say when Karpenter replaces them (spec.afterDrain.waitFor: Replacement).
  karpenter: false
  # Runs a DaemonSet that labels the nodes that need a reboot, and reboots a node when a plan has drained it.
  reboot: false
  # Lets a plan run Jobs for each node (spec.jobs), from templates in the namespace drainplan-jobs.
  # The controller can then become root on all nodes.
  jobs: false

# The settings of components.reboot. Both commands run on the machine itself, in `sh -c`. See docs/guides/reboots.md.
reboot:
  # If false, the pod has no privileged container and runs no command: it reads mounts, and sends systemd the signal for a reboot.
  # See docs/reference/reboot-component.md#without-privileges.
  privileged: true
  # The system of the nodes, which chooses the sentinel: debian (also Ubuntu), redhat (also Fedora, Amazon Linux and the relatives of RHEL),
  # suse, fedora-coreos, flatcar, microos, azure-linux or nixos. See docs/reference/reboot-component.md#operating-systems.
  system: debian
  # Your own sentinel: the machine needs a reboot while it has this file. Default: that of the system, such as /var/run/reboot-required.
  sentinelFile: ""
  # Instead of a file: a command that exits with 0 if the machine needs a reboot, and with 1 if not. Any other code is an error.
  sentinelCommand: ""
  # How often the sentinel is checked: 1 to 86400. Default: 10, but for a command 300 on redhat and 60 on fedora-coreos.
  sentinelIntervalSeconds: null
  # The resources of the container that runs both commands. Default: requests of 1m and 8Mi, and a limit of 256Mi.
  resources: {}
  # The resources of the container that talks to the API server. Both values are merged into the defaults.
  agentResources: {}
  # This command reboots the machine. Default: systemctl reboot.
  rebootCommand: ""
  # The nodes that get the pod. Default: all Linux nodes.
  nodeSelector: {}
  # The tolerations of the pod. Default: all taints are tolerated.
  tolerations: []
  # The affinity of the pod.
  affinity: {}
  # More labels for the pod.
  podLabels: {}
  # More annotations for the pod.
  podAnnotations: {}
  # The PriorityClass of the pod. Default: system-node-critical.
  priorityClassName: ""
  # Pull Secrets in the namespace drainplan-reboot, such as [{name: registry}]. Default: the top-level imagePullSecrets.
  imagePullSecrets: []
  # If a node needs a reboot and no repeating plan for reboots exists, `kubectl drainplan status` fails, an alert fires, and the chat
  # gets a message. Set this to false if you only run `kubectl drainplan reboot` by hand.
  requirePlan: true
  # Creates the DrainPlan drainplan-reboot, which takes each node that needs a reboot. Without a plan no node is rebooted.
  plan:
    # true or false. Default: false, but if you set spec, the chart refuses to guess.
    enabled: null
    # Gives a running Job ten minutes, or half of timeouts.node if that is less. The other pods of its node stay meanwhile.
    awaitJobs: true
    # Fields of the plan's spec. They override the chart's defaults. See docs/reference/reboot-component.md#the-plan-for-reboots.
    # Without windows, nodes are rebooted at any time. Example:
    # `{windows: [{schedule: "0 22 * * SAT", duration: 8h, timeZone: Europe/Berlin}]}`.
    # If pace.maxConcurrentNodes is above 1 or is a percentage, the chart also sets pace.order: Fastest.
    # The chart does not do that if you set pace.order or nodes.names yourself.
    spec: {}
