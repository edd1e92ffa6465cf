# This plan drains each Talos node, and reboots it through the API of Talos. It needs the component `jobs`; see
# docs/guides/maintenance.md#run-jobs. First let that namespace use the API, in the machine configuration of the control-plane nodes:
#   apiVersion: v1alpha1
#   kind: KubeTalosAPIAccessConfig
#   allowedRoles: ["os:operator"]
#   allowedKubernetesNamespaces: [drainplan-jobs]
# Before Talos 1.14, or if your configuration has this field already, write instead:
#   machine:
#     features:
#       kubernetesTalosAPIAccess: {enabled: true, allowedRoles: ["os:operator"], allowedKubernetesNamespaces: [drainplan-jobs]}
# Then set the tag of the image to your version of Talos. The plan starts at once, and takes the control-plane nodes too. On Talos
# only a label tells it which nodes run etcd, so that it keeps their quorum. A reboot does not update Talos.
#   kubectl label nodes --selector node-role.kubernetes.io/control-plane node-role.kubernetes.io/etcd=true
#   kubectl apply -f manifests/samples/jobs/reboot-talos.yaml
#   kubectl drainplan status reboot-talos
#
# This sample has never run on Talos. A test checks only that the real talosctl accepts its flags and finds its configuration.
apiVersion: talos.dev/v1alpha1
kind: ServiceAccount
metadata:
  # Talos writes a client certificate into a Secret of this name.
  name: reboot-talos
  namespace: drainplan-jobs
spec:
  roles: ["os:operator"]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: reboot-talos
  namespace: drainplan-jobs
  annotations:
    drainplan.dev/on-node: "true"
spec:
  # This CronJob is only a template: the plan creates the Jobs, and the schedule is never used.
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          nodeSelector: {kubernetes.io/os: linux}
          containers:
          - name: reboot
            image: ghcr.io/siderolabs/talosctl:v1.12.6
            # The reboot ends this pod, so the plan waits for the node in its place.
            args: [reboot, --nodes=$(NODE_IP), --wait=false]
            env:
            - name: NODE_IP
              valueFrom: {fieldRef: {fieldPath: status.hostIP}}
            - {name: TALOSCONFIG, value: /var/run/secrets/talos.dev/config}
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              runAsNonRoot: true
              runAsUser: 65532
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: {drop: [ALL]}
              seccompProfile: {type: RuntimeDefault}
            volumeMounts:
            - {name: talos, mountPath: /var/run/secrets/talos.dev, readOnly: true}
          volumes:
          - {name: talos, secret: {secretName: reboot-talos}}
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: reboot-talos
spec:
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  # Uncomment the next two lines to reboot all nodes each week, and not once.
  # repeat: EachWindow
  # windows: [{schedule: "0 22 * * SAT", duration: 8h, timeZone: Europe/Berlin}]
  # Uncomment the next line if you have fewer than three control-plane nodes. The API server is then down during their reboots.
  # pace: {allowControlPlaneOutage: true}
  # One node may fail to drain. A second failed node ends the plan. A failed reboot always stops the plan.
  maxFailedNodes: 1
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts:
    node: 30m
    maintenance: 20m
  jobs:
    maintenance: reboot-talos
  afterDrain:
    waitFor: Reboot
