apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: drainplans.drainplan.dev
spec:
  group: drainplan.dev
  names:
    kind: DrainPlan
    plural: drainplans
    shortNames:
    - dp
    singular: drainplan
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.columns.phase
      name: Phase
      type: string
    - description: >-
        Number of nodes that are done, number of all nodes of the plan, and number of
        failed nodes
      jsonPath: .status.columns.nodes
      name: Nodes
      type: string
    - description: Pods that cannot be evicted now
      jsonPath: .status.podCounts.waiting
      name: Waiting
      type: integer
    - description: PodDisruptionBudgets or reasons that block the waiting pods
      jsonPath: .status.blockedOn
      name: Blocked On
      type: string
    - description: When the plan will end if nothing changes
      jsonPath: .status.expectedEnd
      name: ETA
      type: string
    - description: Why the next node does not start, or when its window opens
      jsonPath: .status.columns.nextNode
      name: Next Node
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.nextWindow
      name: Next Window
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          A DrainPlan drains nodes for maintenance. Its status says which
          PodDisruptionBudget (PDB) blocks which pod, and why.
        properties:
          spec:
            description: >-
              The spec says which nodes to drain, when and how fast, and what happens to the
              nodes afterwards.
            properties:
              afterDrain:
                description: What happens to a node after its drain.
                properties:
                  awaitNodePods:
                    description: |-
                      If true, a node is back from its maintenance only when its DaemonSet pods and static pods are Ready again. It must also have its
                      devices, CPUs and memory. New nodes that replace it need the same DaemonSet pods. See
                      docs/reference/drainplan.md#when-a-node-is-back. Default: true.
                    type: boolean
                  awaitVolumesDetached:
                    description: |-
                      If true, a node counts as empty only when its volumes are detached. Unused attachments and the volumes of pods that stay, such as
                      DaemonSet pods, do not count. Default: true.
                    type: boolean
                  kubeletVersion:
                    description: |-
                      The version that each kubelet must have, with waitFor: Upgrade. The plan does not drain a node that has this version or a newer one.
                      v1.35.2 also matches v1.35.2+k3s1. See docs/guides/maintenance.md#upgrade-to-a-version. No default.
                    maxLength: 63
                    type: string
                  leaveLoadBalancers:
                    description: |-
                      How long external load balancers get to remove a node before its maintenance, and to add it again afterwards. This field needs
                      waitFor. See docs/reference/drainplan.md#autoscalers-and-load-balancers. No default.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  reboot:
                    description: |-
                      Which drained machines the reboot component reboots. This field needs waitFor: Reboot. Default: IfRequired.

                      Possible enum values:
                       - `IfRequired`: Reboot a machine only if its sentinel command says that it needs a reboot.
                       - `Always`: Reboot each machine once, whether it needs a reboot or not.
                    enum:
                    - IfRequired
                    - Always
                    type: string
                  then:
                    description: |-
                      What to do with the node after its drain and maintenance. This field is required with waitFor: Nothing. Otherwise the
                      default is Uncordon.

                      Possible enum values:
                       - `KeepCordoned`: Leave the node cordoned.
                       - `Uncordon`: Uncordon the node, unless a person has cordoned it, or another plan keeps it cordoned for a fault.
                    enum:
                    - KeepCordoned
                    - Uncordon
                    type: string
                  waitFor:
                    description: |-
                      The maintenance to wait for on each empty node, which has the label drainplan.dev/state=drained meanwhile. A Job, the reboot
                      component or your own tool has to do the work. Default: Nothing.

                      Possible enum values:
                       - `Nothing`: A node is done when it is empty.
                       - `Release`: Wait until somebody annotates the node with drainplan.dev/release=PLAN, where PLAN is the name of the plan.
                       - `Reboot`: Wait until the node has a new boot ID and is Ready.
                       - `Upgrade`: Wait until the node is Ready with afterDrain.kubeletVersion. Without that field, any change of the version counts.
                       - `Deletion`: Wait until the Node object is deleted.
                       - `Replacement`: Let Karpenter replace each drifted node in its turn. The plan evicts no pod itself. See docs/guides/karpenter.md.
                    enum:
                    - Nothing
                    - Release
                    - Reboot
                    - Upgrade
                    - Deletion
                    - Replacement
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "afterDrain.leaveLoadBalancers applies before a maintenance: set afterDrain.waitFor"
                  rule: "!has(self.leaveLoadBalancers) || (has(self.waitFor) && self.waitFor != 'Nothing')"
                - message: "afterDrain.kubeletVersion is the end of an upgrade: set afterDrain.waitFor: Upgrade"
                  rule: "!has(self.kubeletVersion) || (has(self.waitFor) && self.waitFor == 'Upgrade')"
                - message: "afterDrain.kubeletVersion must be a whole version: write it like v1.35.2 or v1.35.2+k3s1"
                  rule: "!has(self.kubeletVersion) || self.kubeletVersion.matches('^v?[0-9]{1,9}[.][0-9]{1,9}[.][0-9]{1,9}([-+][-+.0-9A-Za-z]+)?$')"
                - message: "afterDrain.reboot applies to a reboot: set afterDrain.waitFor: Reboot"
                  rule: "!has(self.reboot) || (has(self.waitFor) && self.waitFor == 'Reboot')"
              checks:
                description: |-
                  Health checks on Kubernetes objects or on Prometheus. All checks must pass before the plan starts a node, and again after
                  the last node. Default: none.
                items:
                  description: >-
                    A health check that must pass before the plan starts a node, and again after
                    the last node.
                  properties:
                    expression:
                      description: >-
                        A CEL expression that must be true for each object, such as object.status.phase
                        == 'Ready'.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    for:
                      description: "How long the check must pass without a break. Time before the uncordon of the previous node does not count. Default: 2m."
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or
                          0s for none
                        rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    name:
                      description: A unique name for messages, of lower-case letters, digits and dashes.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    objects:
                      description: >-
                        The Kubernetes objects that the expression tests. If no object matches, or more
                        than 5,000 do, the check does not pass.
                      properties:
                        apiVersion:
                          description: API group and version of the objects, such as ceph.rook.io/v1.
                          maxLength: 317
                          pattern: ^([a-z0-9][-a-z0-9.]*/)?[a-z][-a-z0-9]*$
                          type: string
                        kind:
                          description: Kind of the objects, such as CephCluster. Secret and ConfigMap are refused.
                          maxLength: 63
                          pattern: ^[A-Za-z][-A-Za-z0-9]*$
                          type: string
                        name:
                          description: "Name of the object. Default: any name."
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: "Namespace of the objects. Default: all namespaces."
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        selector:
                          description: "Labels of the objects. You cannot also set a name. Default: any labels."
                          properties:
                            matchExpressions:
                              description: Requirements that must all match.
                              items:
                                description: One requirement of a label selector.
                                properties:
                                  key:
                                    description: Key of the label.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: >-
                                      ^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                      rule: self.indexOf('/') <= 253
                                  operator:
                                    description: How the label is compared with the values.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: >-
                                      Values to compare the label with. Leave this field out with Exists and
                                      DoesNotExist.
                                    items:
                                      maxLength: 63
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                                      type: string
                                    maxItems: 16
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: operators In and NotIn need values
                                  rule: >-
                                    self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                                    size(self.values) > 0)
                                - message: operators Exists and DoesNotExist take no values
                                  rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                              maxItems: 8
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              description: Labels and values that must all match.
                              maxProperties: 8
                              type: object
                              x-kubernetes-validations:
                              - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                rule: >-
                                  self.all(key,
                                  key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                                  key.indexOf('/') <= 253)
                          type: object
                      required:
                      - apiVersion
                      - kind
                      type: object
                      x-kubernetes-validations:
                      - message: "objects.name and objects.selector exclude each other: set one of them"
                        rule: "!(has(self.name) && has(self.selector))"
                      - message: "a check may not read Secrets or ConfigMaps: its result would give away their content"
                        rule: "!(self.apiVersion == 'v1' && self.kind in ['Secret', 'ConfigMap'])"
                    query:
                      description: |-
                        A PromQL query, such as up == 0. The check passes while the query returns nothing, and each of its selectors matches a
                        series. The controller needs the flag --prometheus-url.
                      maxLength: 2048
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: a check needs either objects and expression, or query
                    rule: "has(self.query) ? !has(self.objects) && !has(self.expression) : has(self.objects) && has(self.expression)"
                maxItems: 10
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              exclusions:
                description: >-
                  Periods without maintenance, such as holidays. During an exclusion, the plan
                  behaves as if no window were open.
                items:
                  description: A period without maintenance, such as a freeze over the holidays.
                  properties:
                    end:
                      anyOf:
                      - format: date-time
                      - format: date
                      description: The last day of the exclusion, or the time from which the plan may work again.
                      maxLength: 64
                      type: string
                    start:
                      anyOf:
                      - format: date-time
                      - format: date
                      description: |-
                        The first day of the exclusion, such as 2026-12-24, or the time at which it begins, such as 2026-12-24T12:00:00Z. A day
                        is in the time zone of the first window, or else in UTC.
                      maxLength: 64
                      type: string
                  required:
                  - end
                  - start
                  type: object
                  x-kubernetes-validations:
                  - message: the end of an exclusion must be after its start
                    rule: "timestamp(size(self.start) == 10 ? self.start + 'T00:00:00Z' : self.start) < timestamp(size(self.end) == 10 ? self.end + 'T23:59:59Z' : self.end)"
                  - message: an exclusion must be between the years 1000 and 9999
                    rule: "timestamp(size(self.end) == 10 ? self.end + 'T23:59:59Z' : self.end) < timestamp('9999-01-01T00:00:00Z') && timestamp(size(self.start) == 10 ? self.start + 'T00:00:00Z' : self.start) > timestamp('1000-01-01T00:00:00Z')"
                maxItems: 100
                type: array
              handOff:
                description: "Deprecated: use afterDrain."
                properties:
                  awaitVolumesDetached:
                    description: "Deprecated: use afterDrain.awaitVolumesDetached."
                    type: boolean
                  then:
                    description: "Deprecated: use afterDrain.then."
                    enum:
                    - KeepCordoned
                    - Uncordon
                    type: string
                  until:
                    description: |-
                      Deprecated: use afterDrain.waitFor.

                      Possible enum values:
                       - `Drained`: Deprecated name of Nothing.
                       - `Released`: Deprecated name of Release.
                       - `Rebooted`: Deprecated name of Reboot.
                       - `Upgraded`: Deprecated name of Upgrade.
                       - `Deleted`: Deprecated name of Deletion.
                    enum:
                    - Drained
                    - Released
                    - Rebooted
                    - Upgraded
                    - Deleted
                    type: string
                    x-kubernetes-validations:
                    - message: "Drained is an old name: write afterDrain.waitFor: Nothing"
                      optionalOldSelf: true
                      rule: "!(self == 'Drained') || (oldSelf.hasValue() && self == oldSelf.value())"
                    - message: "Released is an old name: write afterDrain.waitFor: Release"
                      optionalOldSelf: true
                      rule: "!(self == 'Released') || (oldSelf.hasValue() && self == oldSelf.value())"
                    - message: "Rebooted is an old name: write afterDrain.waitFor: Reboot"
                      optionalOldSelf: true
                      rule: "!(self == 'Rebooted') || (oldSelf.hasValue() && self == oldSelf.value())"
                    - message: "Upgraded is an old name: write afterDrain.waitFor: Upgrade"
                      optionalOldSelf: true
                      rule: "!(self == 'Upgraded') || (oldSelf.hasValue() && self == oldSelf.value())"
                    - message: "Deleted is an old name: write afterDrain.waitFor: Deletion"
                      optionalOldSelf: true
                      rule: "!(self == 'Deleted') || (oldSelf.hasValue() && self == oldSelf.value())"
                type: object
                x-kubernetes-validations:
                - message: "handOff is an old name: write afterDrain"
                  optionalOldSelf: true
                  rule: "!(true) || (oldSelf.hasValue() && self == oldSelf.value())"
              jobs:
                description: |-
                  Jobs that prepare, maintain and test each node. Each value names a suspended CronJob in the controller's --jobs-namespace, which is
                  the template of the Job. This field needs the component manifests/components/jobs. See docs/guides/maintenance.md#run-jobs.
                properties:
                  afterReturn:
                    description: |-
                      The CronJob whose Job runs after the maintenance, before the plan uncordons the node. The Job also runs if the plan gives up a node
                      after beforeDrain. If the Job fails, the run ends. No default.
                    maxLength: 52
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  beforeDrain:
                    description: >-
                      The CronJob whose Job runs before the plan cordons the node, within
                      timeouts.node. If the Job fails, the node fails. No default.
                    maxLength: 52
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  maintenance:
                    description: >-
                      The CronJob whose Job runs when the node is empty, within timeouts.maintenance.
                      If the Job fails, the run ends. No default.
                    maxLength: 52
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                type: object
              maxFailedNodes:
                description: |-
                  How many nodes may fail before the run ends early, as a number or a percentage, rounded down. With 1, the second failed node ends
                  the run. A failed maintenance always ends the run. Default: 100%.
                maxLength: 4
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                  rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
              nodes:
                description: The nodes to drain. Set either selector or names.
                properties:
                  maxSignalled:
                    description: |-
                      How many of the selected nodes may have a fault, which is a condition or a taint of nodes.when. While more nodes have one, the plan
                      starts no node. The value is a number, or a percentage, rounded up. See docs/reference/drainplan.md#too-many-faults-stop-the-plan.
                      Default: 20%.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  names:
                    description: Selects the nodes by name. The plan does not start while a name is unknown.
                    items:
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: "must be a node name: lower-case letters, digits, dashes and dots, with a letter or digit at both ends, such as node-1.example"
                        rule: >-
                          self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    maxItems: 5000
                    type: array
                    x-kubernetes-list-type: set
                  selector:
                    description: |-
                      Selects the nodes by their labels. The selector must not be empty. To select all nodes, require that the label
                      kubernetes.io/hostname exists.
                    properties:
                      matchExpressions:
                        description: Requirements that must all match.
                        items:
                          description: One requirement of a label selector.
                          properties:
                            key:
                              description: Key of the label.
                              maxLength: 317
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                rule: >-
                                  self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                            operator:
                              description: How the label is compared with the values.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: >-
                                Values to compare the label with. Leave this field out with Exists and
                                DoesNotExist.
                              items:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              maxItems: 256
                              type: array
                          required:
                          - key
                          - operator
                          type: object
                          x-kubernetes-validations:
                          - message: operators In and NotIn need values
                            rule: >-
                              self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                              size(self.values) > 0)
                          - message: operators Exists and DoesNotExist take no values
                            rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                        maxItems: 64
                        type: array
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                            rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                        description: Labels and values that must all match.
                        maxProperties: 64
                        type: object
                        x-kubernetes-validations:
                        - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                          rule: >-
                            self.all(key,
                            key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                            key.indexOf('/') <= 253)
                    type: object
                    x-kubernetes-validations:
                    - message: "an empty selector selects all nodes: to drain them all, set matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]"
                      rule: >-
                        (has(self.matchLabels) && size(self.matchLabels) > 0) ||
                        (has(self.matchExpressions) && size(self.matchExpressions) > 0)
                  when:
                    description: "The plan drains a selected node only if the node has one of these conditions, taints or labels. Default: drain all selected nodes."
                    items:
                      description: A condition, a taint or a label that says that a node needs maintenance.
                      properties:
                        condition:
                          description: Type of a node condition, such as KernelDeadlock. The type Ready is refused.
                          maxLength: 317
                          minLength: 1
                          type: string
                        contains:
                          description: >-
                            A text that the reason or the message of the condition must contain, such as
                            Reboot. No default.
                          maxLength: 128
                          minLength: 1
                          type: string
                        for:
                          description: |-
                            How long the condition, taint or label must last before the plan drains the node. Default: 5m for a condition or a taint, and 0s for
                            a label.
                          maxLength: 20
                          type: string
                          x-kubernetes-validations:
                          - message: >-
                              must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or
                              0s for none
                            rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                        label:
                          description: Key of a label on the node, such as drainplan.dev/reboot-required.
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                            rule: >-
                              self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                        status:
                          description: "The status that the condition must have, in quotes: \"True\", \"False\" or \"Unknown\". Default: \"True\"."
                          maxLength: 7
                          type: string
                        taint:
                          description: >-
                            Key of a taint on the node, with any effect. The taints that Kubernetes puts on
                            dead nodes are refused.
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                            rule: >-
                              self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                        value:
                          description: "The value that the taint or the label must have. Default: any value."
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                            rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                      type: object
                      x-kubernetes-validations:
                      - message: set exactly one of condition, taint and label
                        rule: "[has(self.condition), has(self.taint), has(self.label)].exists_one(is_set, is_set)"
                      - message: status and contains belong to a condition, and value to a taint or a label
                        rule: "has(self.condition) ? !has(self.value) : !has(self.status) && !has(self.contains)"
                      - message: "no eviction ends on a node that is not Ready, so a plan cannot repair it: see docs/troubleshooting/drain-stuck.md#pods-stuck-in-terminating"
                        rule: "!(has(self.condition) && self.condition == 'Ready') && !(has(self.taint) && self.taint in [\"node.kubernetes.io/not-ready\", \"node.kubernetes.io/unreachable\"])"
                      - message: status must be "True", "False" or "Unknown"
                        rule: "!has(self.status) || self.status in ['True', 'False', 'Unknown']"
                      - message: >-
                          condition is one type of condition, such as KernelDeadlock; write its status in
                          the field status
                        rule: "!has(self.condition) || !self.condition.matches('[=,]')"
                    maxItems: 10
                    type: array
                  whenCordoned:
                    description: |-
                      What to do with a node that somebody else has cordoned. Default: Drain; Skip with repeat: WhenNeeded, and in a plan with a
                      maintenance and a selector.

                      Possible enum values:
                       - `Drain`: Drain the node, and leave it cordoned afterwards. A repeating plan still skips a node that another plan keeps cordoned.
                       - `Skip`: Do not drain the node while it is cordoned.
                    enum:
                    - Drain
                    - Skip
                    type: string
                  whenNone:
                    description: |-
                      What to do if the selector matches no node. Default: Stall.

                      Possible enum values:
                       - `Stall`: Wait until the selector matches a node. Meanwhile the condition Stalled is True.
                       - `Complete`: Complete the plan. If the plan repeats, complete only the current run.
                    enum:
                    - Stall
                    - Complete
                    type: string
                type: object
                x-kubernetes-validations:
                - message: nodes.selector or nodes.names is required
                  rule: has(self.selector) || (has(self.names) && size(self.names) > 0)
                - message: "nodes.selector and nodes.names exclude each other: set one of them"
                  rule: "!(has(self.selector) && has(self.names) && size(self.names) > 0)"
                - message: "nodes.whenNone needs nodes.selector: a name without a node is taken for a typing mistake"
                  rule: "!has(self.whenNone) || has(self.selector)"
              onNodeTimeout:
                description: |-
                  What to do with a node that still has pods after timeouts.node. Default: Uncordon; KeepCordoned if pods.whenBlocked is EvictOthers
                  and repeat is not EachWindow.

                  Possible enum values:
                   - `Uncordon`: Fail the node, and uncordon it unless it was cordoned before.
                   - `KeepCordoned`: Fail the node, and leave it cordoned.
                   - `DeletePods`: Delete the remaining pods past their PodDisruptionBudgets, one pod of each budget at a time. The plan deletes pods only in namespaces with the label drainplan.dev/allow-delete=true. If the node still does not become empty, uncordon it. This value needs the component manifests/components/delete-pods. See docs/reference/drainplan.md#delete-the-pods-at-the-deadline.
                   - `Return`: Deprecated name of Uncordon.
                   - `Keep`: Deprecated name of KeepCordoned.
                enum:
                - Uncordon
                - KeepCordoned
                - DeletePods
                - Return
                - Keep
                type: string
                x-kubernetes-validations:
                - message: "Return is an old name: write onNodeTimeout: Uncordon"
                  optionalOldSelf: true
                  rule: "!(self == 'Return') || (oldSelf.hasValue() && self == oldSelf.value())"
                - message: "Keep is an old name: write onNodeTimeout: KeepCordoned"
                  optionalOldSelf: true
                  rule: "!(self == 'Keep') || (oldSelf.hasValue() && self == oldSelf.value())"
              onWindowEnd:
                description: |-
                  What to do with nodes that are being drained when a window ends or an exclusion begins. Default: Uncordon.

                  Possible enum values:
                   - `Uncordon`: Uncordon these nodes, and drain them again in the next window. A drain starts only if timeouts.node fits into the rest of the window.
                   - `Finish`: Continue until these nodes are done. Drains start until the window closes.
                   - `Return`: Deprecated name of Uncordon.
                enum:
                - Uncordon
                - Finish
                - Return
                type: string
                x-kubernetes-validations:
                - message: "Return is an old name: write onWindowEnd: Uncordon"
                  optionalOldSelf: true
                  rule: "!(self == 'Return') || (oldSelf.hasValue() && self == oldSelf.value())"
              pace:
                description: >-
                  How many nodes to drain at once, and what to wait for before the next node is
                  started.
                properties:
                  allowControlPlaneOutage:
                    description: |-
                      If true, the plan may take the only node with an API server, or an etcd member of at most two. The API server is down during the
                      maintenance of that node. See docs/reference/drainplan.md#control-planes. Default: false.
                    type: boolean
                  awaitCapacity:
                    description: |-
                      If true, a node waits if its pods do not fit on the other nodes now, but will fit when the nodes in progress are back. A node that
                      stays cordoned or is deleted always waits for capacity, unless you write false. See docs/reference/drainplan.md#free-capacity.
                      Default: false; true with order: Fastest.
                    type: boolean
                  awaitReplacements:
                    description: |-
                      If true, the next node waits until each workload has as many available pods as before its pods were evicted. The pods of Jobs do not
                      count. Default: true.
                    type: boolean
                  canary:
                    description: |-
                      Tests the maintenance on a few nodes first, in each run. See docs/reference/drainplan.md#canaries. Default: one node without a soak
                      for reboots, upgrades and maintenance Jobs, unless the plan is only for faults.
                    properties:
                      nodes:
                        description: "How many nodes are canaries. With 0, no node goes alone. Default: 1."
                        format: int32
                        maximum: 50.0
                        minimum: 0.0
                        type: integer
                      soak:
                        description: |-
                          How long each canary must stay healthy before the other nodes start. A restart of one of its DaemonSet pods or static pods begins
                          this time anew. Default: 1h.
                        maxLength: 20
                        type: string
                        x-kubernetes-validations:
                        - message: >-
                            must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or
                            0s for none
                          rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    type: object
                  maxConcurrentNodes:
                    description: |-
                      How many nodes the plan may drain or maintain at once, at most 200. The value is a number, or a percentage of the selected nodes. A
                      percentage is rounded down, but allows at least 1 node. Default: 1.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  maxUnhealthyNodes:
                    description: |-
                      How many nodes of the whole cluster may be unhealthy. While more nodes are, the plan starts no node. A node is unhealthy if it is
                      not Ready, or has memory, disk or PID pressure. The value is a number, or a percentage of all nodes, rounded up. The next node and
                      the plan's nodes in maintenance do not count. Default: 10%.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  order:
                    description: |-
                      How the plan chooses the next node. Default: ByName.

                      Possible enum values:
                       - `ByName`: Follow the order of nodes.names. With nodes.selector, sort the nodes by name, and take those with the primary of a database last.
                       - `Fastest`: Choose the node that PodDisruptionBudgets allow to be drained soonest. A replacement pod that starts normally delays only the nodes with pods of its own workload.
                    enum:
                    - ByName
                    - Fastest
                    type: string
                  soak:
                    description: |-
                      How long the plan pauses after a node is done, before it starts the next node. Default: 0s; 10m if nodes.when has a
                      condition or a taint.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or
                        0s for none
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                  topologyKey:
                    description: |-
                      Key of a node label that divides the nodes into groups. With topology.kubernetes.io/zone, the plan finishes one zone before it
                      starts the next. Nodes without the label form one group. Blocked nodes and other plans do not delay the next group. No default.
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be the key of a node label, such as topology.kubernetes.io/zone
                      rule: >-
                        self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')
                type: object
                x-kubernetes-validations:
                - message: "pace.maxConcurrentNodes must be at least 1, or a percentage above 0%; to start no node, set suspend: true"
                  rule: "!has(self.maxConcurrentNodes) || (type(self.maxConcurrentNodes) == int ? self.maxConcurrentNodes > 0 : !self.maxConcurrentNodes.matches('^0+%$'))"
              pods:
                description: Which pods may be evicted, in which order, and how.
                properties:
                  daemonSetBudgets:
                    description: |-
                      Whether to honor PodDisruptionBudgets (PDBs) that select DaemonSet pods, which a maintenance stops. See
                      docs/reference/drainplan.md#pdbs-for-daemonset-pods. Default: Honor.

                      Possible enum values:
                       - `Honor`: Let a node wait until the PDBs allow its DaemonSet pods to be unavailable.
                       - `Ignore`: Maintain a node even if that violates these PDBs.
                    enum:
                    - Honor
                    - Ignore
                    type: string
                  emptyDir:
                    description: |-
                      Whether to evict all pods with emptyDir volumes, which deletes the data in these volumes. To allow that only for some pods, use
                      rules[].allow. Default: Refuse.

                      Possible enum values:
                       - `Refuse`: Do not evict these pods. They block the drain of their node.
                       - `Evict`: Evict these pods.
                       - `IfMarkedSafe`: Evict a pod if its annotation cluster-autoscaler.kubernetes.io/safe-to-evict is true, or if cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes lists all its emptyDir volumes.
                    enum:
                    - Refuse
                    - Evict
                    - IfMarkedSafe
                    type: string
                  gracePeriodSeconds:
                    description: Overrides the terminationGracePeriodSeconds of each evicted pod. No default.
                    format: int64
                    minimum: 1.0
                    type: integer
                  protected:
                    description: |-
                      Whether to honor the annotations karpenter.sh/do-not-disrupt and cluster-autoscaler.kubernetes.io/safe-to-evict=false. The field
                      also applies to pods with eviction responders. Default: Honor.

                      Possible enum values:
                       - `Honor`: Do not evict the annotated pods.
                       - `Ignore`: Evict the annotated pods.
                    enum:
                    - Honor
                    - Ignore
                    type: string
                  rules:
                    description: |-
                      Rules that evict, skip or wait for certain pods, or allow a loss for them. A pod gets its action from the first matching rule that
                      has one, and its order likewise. Without an action, the plan follows the pod's label cluster.x-k8s.io/drain, if its value is skip or
                      wait-completed.
                    items:
                      description: What to do with the pods that match, and what they may lose.
                      properties:
                        action:
                          description: |-
                            What to do with the pods that match the rule. No default.

                            Possible enum values:
                             - `Evict`: Evict these pods, even if their Job then fails. This action allows no loss of data.
                             - `Skip`: Leave these pods on the node. The node still counts as empty, unless its deletion would cost them something.
                             - `AwaitCompletion`: Wait until these pods have finished, instead of evicting them.
                             - `AwaitOperator`: Cordon the node, and wait until an operator has moved these pods. This action applies only if their PodDisruptionBudget never allows an eviction. Otherwise the plan evicts them.
                          enum:
                          - Evict
                          - Skip
                          - AwaitCompletion
                          - AwaitOperator
                          type: string
                        allow:
                          description: |-
                            What the matching pods may lose: EmptyDir, NodeData, Unmanaged or Protected. With Restart, the plan may restart them although their
                            PodDisruptionBudget allows no eviction. The lists of all matching rules add up. See docs/reference/drainplan.md#data-on-the-node and
                            docs/reference/moves.md#restarts. No default.
                          items:
                            description: |-
                              What a pod can lose in a drain.

                              Possible enum values:
                               - `EmptyDir`: The data in the pod's emptyDir volumes.
                               - `NodeData`: The data in a hostPath or local volume, which the pod's replacement does not get.
                               - `Unmanaged`: The pod itself, because no controller creates it again.
                               - `Protected`: The protection by an annotation that forbids the pod's eviction.
                               - `Restart`: The protection by a PodDisruptionBudget that never allows an eviction. The plan deletes the pods of that budget one at a time, unless their replacements can start first. See docs/reference/moves.md#restarts.
                            enum:
                            - EmptyDir
                            - NodeData
                            - Unmanaged
                            - Protected
                            - Restart
                            type: string
                          maxItems: 8
                          type: array
                        atMost:
                          description: |-
                            How long AwaitCompletion waits from the start of the node, before the plan evicts the pods. The value must be shorter than
                            timeouts.node. No default.
                          maxLength: 20
                          type: string
                          x-kubernetes-validations:
                          - message: >-
                              must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                              1h30m
                            rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                          - message: must be a duration above zero, such as 15m
                            rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                        namespaceSelector:
                          description: "The rule applies to pods in namespaces with these labels. Default: all namespaces."
                          properties:
                            matchExpressions:
                              description: Requirements that must all match.
                              items:
                                description: One requirement of a label selector.
                                properties:
                                  key:
                                    description: Key of the label.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: >-
                                      ^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                      rule: self.indexOf('/') <= 253
                                  operator:
                                    description: How the label is compared with the values.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: >-
                                      Values to compare the label with. Leave this field out with Exists and
                                      DoesNotExist.
                                    items:
                                      maxLength: 63
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                                      type: string
                                    maxItems: 16
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: operators In and NotIn need values
                                  rule: >-
                                    self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                                    size(self.values) > 0)
                                - message: operators Exists and DoesNotExist take no values
                                  rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                              maxItems: 8
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              description: Labels and values that must all match.
                              maxProperties: 8
                              type: object
                              x-kubernetes-validations:
                              - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                rule: >-
                                  self.all(key,
                                  key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                                  key.indexOf('/') <= 253)
                          type: object
                        order:
                          description: |-
                            The order of evictions on a node. For example, pods with order 10 are evicted when the pods with order 0 are gone.
                            Default: 0.
                          format: int32
                          maximum: 1000.0
                          minimum: -1000.0
                          type: integer
                        podSelector:
                          description: "The rule applies to pods with these labels. Default: all pods."
                          properties:
                            matchExpressions:
                              description: Requirements that must all match.
                              items:
                                description: One requirement of a label selector.
                                properties:
                                  key:
                                    description: Key of the label.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: >-
                                      ^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                      rule: self.indexOf('/') <= 253
                                  operator:
                                    description: How the label is compared with the values.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: >-
                                      Values to compare the label with. Leave this field out with Exists and
                                      DoesNotExist.
                                    items:
                                      maxLength: 63
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                                      type: string
                                    maxItems: 16
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: operators In and NotIn need values
                                  rule: >-
                                    self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                                    size(self.values) > 0)
                                - message: operators Exists and DoesNotExist take no values
                                  rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                              maxItems: 8
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              description: Labels and values that must all match.
                              maxProperties: 8
                              type: object
                              x-kubernetes-validations:
                              - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                                rule: >-
                                  self.all(key,
                                  key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                                  key.indexOf('/') <= 253)
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "this rule has no effect: set allow, action or order"
                        rule: has(self.action) || has(self.order) || (has(self.allow) && size(self.allow) > 0)
                      - message: "atMost limits the wait for a pod to finish: set action: AwaitCompletion"
                        rule: "!has(self.atMost) || (has(self.action) && self.action == 'AwaitCompletion')"
                    maxItems: 500
                    type: array
                  surge:
                    description: |-
                      Whether to move blocked pods of Deployments: the replacement starts first, so that the PodDisruptionBudget (PDB) allows the
                      eviction. This field needs the component manifests/components/surge. See docs/reference/moves.md. Default: Never.

                      Possible enum values:
                       - `Never`: Move no pod.
                       - `WhenBlocked`: Move a pod if its PDB can never allow the eviction, or needs more than half of timeouts.node for the pods of one node.
                       - `Singletons`: Also move the only pod of a Deployment without a PDB.
                    enum:
                    - Never
                    - WhenBlocked
                    - Singletons
                    type: string
                  unbudgeted:
                    description: |-
                      How to evict pods that no PodDisruptionBudget selects. Default: OneAtATime.

                      Possible enum values:
                       - `AllAtOnce`: Evict all these pods at once. A workload whose replicas share a node is then down until they have started again.
                       - `OneAtATime`: Evict the next pod of a workload when the replacement of the previous one is Ready. The plan does not wait for a replacement that fits on no node, unless it knows of an autoscaler.
                    enum:
                    - AllAtOnce
                    - OneAtATime
                    type: string
                  unbudgetedWait:
                    description: |-
                      How long the plan waits at most for each replacement, with unbudgeted: OneAtATime. The last Ready pod of a workload can stay longer.
                      See docs/reference/drainplan.md#the-last-ready-pod. Default: 2m.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  unmanaged:
                    description: |-
                      Whether to evict pods that have no controller, such as a ReplicaSet. Nothing replaces these pods. Default: Refuse.

                      Possible enum values:
                       - `Refuse`: Do not evict these pods. They block the drain of their node.
                       - `Evict`: Evict these pods.
                    enum:
                    - Refuse
                    - Evict
                    type: string
                  whenBlocked:
                    description: |-
                      What to do with a node that has a pod which can never be evicted. Default: SkipNode.

                      Possible enum values:
                       - `SkipNode`: Do not cordon the node, and evict none of its pods.
                       - `EvictOthers`: Cordon the node and evict its other pods. Use this value for a machine that is failing.
                    enum:
                    - SkipNode
                    - EvictOthers
                    type: string
                type: object
              preflightOnly:
                description: |-
                  If true, the plan only checks whether its nodes can be drained, and writes the result to the status. Set the field to false to start
                  the drain. Default: false.
                type: boolean
              repeat:
                description: |-
                  How often the plan runs. A run is one pass over the nodes of the plan. Default: Once.

                  Possible enum values:
                   - `Once`: Run once.
                   - `EachWindow`: Start a run each time a window opens, if the previous run has ended. This value needs windows with gaps between them, and excludes KeepCordoned.
                   - `WhenNeeded`: Start a run whenever a node matches nodes.when, or is older than afterDrain.kubeletVersion. If the plan has windows, one must be open. See docs/reference/drainplan.md#standing-plans.
                enum:
                - Once
                - EachWindow
                - WhenNeeded
                type: string
              suspend:
                description: |-
                  If true, the plan starts no node, evicts no pod and requests no maintenance. See docs/reference/drainplan.md#suspend-a-plan.
                  Default: false.
                type: boolean
              timeouts:
                description: Time limits for each node, and for the whole plan.
                properties:
                  checks:
                    description: "How long the plan waits for its checks to pass. After that the run fails. Waits in several windows add up. Default: 1h."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  handOff:
                    description: "Deprecated: use timeouts.maintenance."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                    - message: "timeouts.handOff is an old name: write timeouts.maintenance"
                      optionalOldSelf: true
                      rule: "!(true) || (oldSelf.hasValue() && self == oldSelf.value())"
                  idle:
                    description: |-
                      How long the plan may be idle before its pending nodes fail: no node is in progress, and no node can start. A value that you set
                      must fit into each window. See docs/reference/drainplan.md#when-a-plan-idles. Default: the value of timeouts.node.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  maintenance:
                    description: "How long the maintenance of one node may take, counted from when the node is empty. After that the run fails. Default: 1h."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  node:
                    description: "How long the drain of one node may take. onNodeTimeout says what happens then. Default: 15m."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  operator:
                    description: |-
                      How long the plan waits for an operator to move its own pods, before it uncordons the node. See
                      docs/reference/drainplan.md#pods-that-their-operators-move. Default: 5m.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  plan:
                    description: >-
                      How long a run may take, including the time between its windows. After that the
                      run fails. No default.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  termination:
                    description: "How long deleted pods may take to terminate with onNodeTimeout: DeletePods, counted from the deadline of their node. Default: 10m."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                type: object
                x-kubernetes-validations:
                - message: "timeouts.handOff is an old name of timeouts.maintenance: set only timeouts.maintenance"
                  rule: "!(has(self.maintenance) && has(self.handOff))"
              windows:
                description: "Maintenance windows. The plan starts nodes only while a window is open. Default: at any time."
                items:
                  description: A maintenance window that opens on a schedule.
                  properties:
                    duration:
                      description: |-
                        How long the window stays open, in real time even if the clocks change. The value must be at least timeouts.node, except with
                        onWindowEnd: Finish.
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                          1h30m
                        rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                      - message: must be a duration above zero, such as 15m
                        rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                    schedule:
                      description: |-
                        When the window opens, as five cron fields like in a CronJob, or a shortcut such as @daily. SAT#1 is the first Saturday of the
                        month, and SAT#L is the last. One of the two day fields must have a star.
                      maxLength: 100
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          must be five cron fields (minute, hour, day of month, month, day of week), such
                          as 0 22 * * SAT
                        rule: >-
                          self.matches('^\\s*(([0-9A-Za-z*/,?-]+\\s+){4}[0-9A-Za-z*/,?#-]+|@(hourly|daily|midnight|weekly|monthly|yearly|annually))\\s*$')
                    timeZone:
                      description: "IANA time zone of the schedule, such as Europe/Berlin. Default: UTC."
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: must be an IANA time zone, such as Europe/Berlin or UTC
                        rule: >-
                          self.lowerAscii() in ['africa/abidjan', 'africa/accra', 'africa/addis_ababa',
                          'africa/algiers', 'africa/asmara', 'africa/asmera', 'africa/bamako',
                          'africa/bangui', 'africa/banjul', 'africa/bissau', 'africa/blantyre', 'africa/brazzaville',
                          'africa/bujumbura', 'africa/cairo', 'africa/casablanca', 'africa/ceuta',
                          'africa/conakry', 'africa/dakar', 'africa/dar_es_salaam', 'africa/djibouti',
                          'africa/douala', 'africa/el_aaiun', 'africa/freetown', 'africa/gaborone', 'africa/harare',
                          'africa/johannesburg', 'africa/juba', 'africa/kampala', 'africa/khartoum',
                          'africa/kigali', 'africa/kinshasa', 'africa/lagos', 'africa/libreville', 'africa/lome',
                          'africa/luanda', 'africa/lubumbashi', 'africa/lusaka', 'africa/malabo',
                          'africa/maputo', 'africa/maseru', 'africa/mbabane', 'africa/mogadishu', 'africa/monrovia',
                          'africa/nairobi', 'africa/ndjamena', 'africa/niamey', 'africa/nouakchott',
                          'africa/ouagadougou', 'africa/porto-novo', 'africa/sao_tome', 'africa/timbuktu',
                          'africa/tripoli', 'africa/tunis', 'africa/windhoek', 'america/adak', 'america/anchorage',
                          'america/anguilla', 'america/antigua', 'america/araguaina',
                          'america/argentina/buenos_aires', 'america/argentina/catamarca', 'america/argentina/comodrivadavia',
                          'america/argentina/cordoba', 'america/argentina/jujuy',
                          'america/argentina/la_rioja', 'america/argentina/mendoza', 'america/argentina/rio_gallegos',
                          'america/argentina/salta', 'america/argentina/san_juan', 'america/argentina/san_luis',
                          'america/argentina/tucuman', 'america/argentina/ushuaia', 'america/aruba',
                          'america/asuncion', 'america/atikokan', 'america/atka', 'america/bahia',
                          'america/bahia_banderas', 'america/barbados', 'america/belem', 'america/belize',
                          'america/blanc-sablon', 'america/boa_vista', 'america/bogota', 'america/boise',
                          'america/buenos_aires', 'america/cambridge_bay', 'america/campo_grande', 'america/cancun',
                          'america/caracas', 'america/catamarca', 'america/cayenne', 'america/cayman',
                          'america/chicago', 'america/chihuahua', 'america/ciudad_juarez', 'america/coral_harbour',
                          'america/cordoba', 'america/costa_rica', 'america/coyhaique', 'america/creston',
                          'america/cuiaba', 'america/curacao', 'america/danmarkshavn', 'america/dawson',
                          'america/dawson_creek', 'america/denver', 'america/detroit', 'america/dominica',
                          'america/edmonton', 'america/eirunepe', 'america/el_salvador', 'america/ensenada',
                          'america/fort_nelson', 'america/fort_wayne', 'america/fortaleza', 'america/glace_bay',
                          'america/godthab', 'america/goose_bay', 'america/grand_turk', 'america/grenada',
                          'america/guadeloupe', 'america/guatemala', 'america/guayaquil', 'america/guyana',
                          'america/halifax', 'america/havana', 'america/hermosillo',
                          'america/indiana/indianapolis', 'america/indiana/knox', 'america/indiana/marengo',
                          'america/indiana/petersburg', 'america/indiana/tell_city', 'america/indiana/vevay',
                          'america/indiana/vincennes', 'america/indiana/winamac', 'america/indianapolis', 'america/inuvik',
                          'america/iqaluit', 'america/jamaica', 'america/jujuy', 'america/juneau',
                          'america/kentucky/louisville', 'america/kentucky/monticello', 'america/knox_in',
                          'america/kralendijk', 'america/la_paz', 'america/lima', 'america/los_angeles',
                          'america/louisville', 'america/lower_princes', 'america/maceio', 'america/managua',
                          'america/manaus', 'america/marigot', 'america/martinique', 'america/matamoros',
                          'america/mazatlan', 'america/mendoza', 'america/menominee', 'america/merida',
                          'america/metlakatla', 'america/mexico_city', 'america/miquelon', 'america/moncton',
                          'america/monterrey', 'america/montevideo', 'america/montreal', 'america/montserrat',
                          'america/nassau', 'america/new_york', 'america/nipigon', 'america/nome',
                          'america/noronha', 'america/north_dakota/beulah', 'america/north_dakota/center',
                          'america/north_dakota/new_salem', 'america/nuuk', 'america/ojinaga', 'america/panama',
                          'america/pangnirtung', 'america/paramaribo', 'america/phoenix',
                          'america/port-au-prince', 'america/port_of_spain', 'america/porto_acre', 'america/porto_velho',
                          'america/puerto_rico', 'america/punta_arenas', 'america/rainy_river',
                          'america/rankin_inlet', 'america/recife', 'america/regina', 'america/resolute',
                          'america/rio_branco', 'america/rosario', 'america/santa_isabel', 'america/santarem',
                          'america/santiago', 'america/santo_domingo', 'america/sao_paulo', 'america/scoresbysund',
                          'america/shiprock', 'america/sitka', 'america/st_barthelemy', 'america/st_johns',
                          'america/st_kitts', 'america/st_lucia', 'america/st_thomas', 'america/st_vincent',
                          'america/swift_current', 'america/tegucigalpa', 'america/thule',
                          'america/thunder_bay', 'america/tijuana', 'america/toronto', 'america/tortola', 'america/vancouver',
                          'america/virgin', 'america/whitehorse', 'america/winnipeg', 'america/yakutat',
                          'america/yellowknife', 'antarctica/casey', 'antarctica/davis',
                          'antarctica/dumontdurville', 'antarctica/macquarie', 'antarctica/mawson', 'antarctica/mcmurdo',
                          'antarctica/palmer', 'antarctica/rothera', 'antarctica/south_pole',
                          'antarctica/syowa', 'antarctica/troll', 'antarctica/vostok', 'arctic/longyearbyen', 'asia/aden',
                          'asia/almaty', 'asia/amman', 'asia/anadyr', 'asia/aqtau', 'asia/aqtobe',
                          'asia/ashgabat', 'asia/ashkhabad', 'asia/atyrau', 'asia/baghdad', 'asia/bahrain',
                          'asia/baku', 'asia/bangkok', 'asia/barnaul', 'asia/beirut', 'asia/bishkek', 'asia/brunei',
                          'asia/calcutta', 'asia/chita', 'asia/choibalsan', 'asia/chongqing',
                          'asia/chungking', 'asia/colombo', 'asia/dacca', 'asia/damascus', 'asia/dhaka', 'asia/dili',
                          'asia/dubai', 'asia/dushanbe', 'asia/famagusta', 'asia/gaza', 'asia/harbin',
                          'asia/hebron', 'asia/ho_chi_minh', 'asia/hong_kong', 'asia/hovd', 'asia/irkutsk',
                          'asia/istanbul', 'asia/jakarta', 'asia/jayapura', 'asia/jerusalem', 'asia/kabul',
                          'asia/kamchatka', 'asia/karachi', 'asia/kashgar', 'asia/kathmandu', 'asia/katmandu',
                          'asia/khandyga', 'asia/kolkata', 'asia/krasnoyarsk', 'asia/kuala_lumpur',
                          'asia/kuching', 'asia/kuwait', 'asia/macao', 'asia/macau', 'asia/magadan',
                          'asia/makassar', 'asia/manila', 'asia/muscat', 'asia/nicosia', 'asia/novokuznetsk',
                          'asia/novosibirsk', 'asia/omsk', 'asia/oral', 'asia/phnom_penh', 'asia/pontianak',
                          'asia/pyongyang', 'asia/qatar', 'asia/qostanay', 'asia/qyzylorda', 'asia/rangoon',
                          'asia/riyadh', 'asia/saigon', 'asia/sakhalin', 'asia/samarkand', 'asia/seoul',
                          'asia/shanghai', 'asia/singapore', 'asia/srednekolymsk', 'asia/taipei', 'asia/tashkent',
                          'asia/tbilisi', 'asia/tehran', 'asia/tel_aviv', 'asia/thimbu', 'asia/thimphu',
                          'asia/tokyo', 'asia/tomsk', 'asia/ujung_pandang', 'asia/ulaanbaatar',
                          'asia/ulan_bator', 'asia/urumqi', 'asia/ust-nera', 'asia/vientiane', 'asia/vladivostok',
                          'asia/yakutsk', 'asia/yangon', 'asia/yekaterinburg', 'asia/yerevan',
                          'atlantic/azores', 'atlantic/bermuda', 'atlantic/canary', 'atlantic/cape_verde',
                          'atlantic/faeroe', 'atlantic/faroe', 'atlantic/jan_mayen', 'atlantic/madeira',
                          'atlantic/reykjavik', 'atlantic/south_georgia', 'atlantic/st_helena', 'atlantic/stanley',
                          'australia/act', 'australia/adelaide', 'australia/brisbane', 'australia/broken_hill',
                          'australia/canberra', 'australia/currie', 'australia/darwin', 'australia/eucla',
                          'australia/hobart', 'australia/lhi', 'australia/lindeman', 'australia/lord_howe',
                          'australia/melbourne', 'australia/north', 'australia/nsw', 'australia/perth',
                          'australia/queensland', 'australia/south', 'australia/sydney', 'australia/tasmania',
                          'australia/victoria', 'australia/west', 'australia/yancowinna', 'brazil/acre',
                          'brazil/denoronha', 'brazil/east', 'brazil/west', 'canada/atlantic',
                          'canada/central', 'canada/eastern', 'canada/mountain', 'canada/newfoundland', 'canada/pacific',
                          'canada/saskatchewan', 'canada/yukon', 'cet', 'chile/continental',
                          'chile/easterisland', 'cst6cdt', 'cuba', 'eet', 'egypt', 'eire', 'est', 'est5edt', 'etc/gmt',
                          'etc/gmt+0', 'etc/gmt+1', 'etc/gmt+10', 'etc/gmt+11', 'etc/gmt+12', 'etc/gmt+2',
                          'etc/gmt+3', 'etc/gmt+4', 'etc/gmt+5', 'etc/gmt+6', 'etc/gmt+7', 'etc/gmt+8',
                          'etc/gmt+9', 'etc/gmt-0', 'etc/gmt-1', 'etc/gmt-10', 'etc/gmt-11', 'etc/gmt-12',
                          'etc/gmt-13', 'etc/gmt-14', 'etc/gmt-2', 'etc/gmt-3', 'etc/gmt-4', 'etc/gmt-5',
                          'etc/gmt-6', 'etc/gmt-7', 'etc/gmt-8', 'etc/gmt-9', 'etc/gmt0', 'etc/greenwich',
                          'etc/uct', 'etc/universal', 'etc/utc', 'etc/zulu', 'europe/amsterdam',
                          'europe/andorra', 'europe/astrakhan', 'europe/athens', 'europe/belfast', 'europe/belgrade',
                          'europe/berlin', 'europe/bratislava', 'europe/brussels', 'europe/bucharest',
                          'europe/budapest', 'europe/busingen', 'europe/chisinau', 'europe/copenhagen',
                          'europe/dublin', 'europe/gibraltar', 'europe/guernsey', 'europe/helsinki',
                          'europe/isle_of_man', 'europe/istanbul', 'europe/jersey', 'europe/kaliningrad', 'europe/kiev',
                          'europe/kirov', 'europe/kyiv', 'europe/lisbon', 'europe/ljubljana', 'europe/london',
                          'europe/luxembourg', 'europe/madrid', 'europe/malta', 'europe/mariehamn',
                          'europe/minsk', 'europe/monaco', 'europe/moscow', 'europe/nicosia', 'europe/oslo',
                          'europe/paris', 'europe/podgorica', 'europe/prague', 'europe/riga', 'europe/rome',
                          'europe/samara', 'europe/san_marino', 'europe/sarajevo', 'europe/saratov',
                          'europe/simferopol', 'europe/skopje', 'europe/sofia', 'europe/stockholm',
                          'europe/tallinn', 'europe/tirane', 'europe/tiraspol', 'europe/ulyanovsk', 'europe/uzhgorod',
                          'europe/vaduz', 'europe/vatican', 'europe/vienna', 'europe/vilnius',
                          'europe/volgograd', 'europe/warsaw', 'europe/zagreb', 'europe/zaporozhye', 'europe/zurich',
                          'factory', 'gb', 'gb-eire', 'gmt', 'gmt+0', 'gmt-0', 'gmt0', 'greenwich', 'hongkong',
                          'hst', 'iceland', 'indian/antananarivo', 'indian/chagos', 'indian/christmas',
                          'indian/cocos', 'indian/comoro', 'indian/kerguelen', 'indian/mahe',
                          'indian/maldives', 'indian/mauritius', 'indian/mayotte', 'indian/reunion', 'iran', 'israel',
                          'jamaica', 'japan', 'kwajalein', 'libya', 'met', 'mexico/bajanorte',
                          'mexico/bajasur', 'mexico/general', 'mst', 'mst7mdt', 'navajo', 'nz', 'nz-chat', 'pacific/apia',
                          'pacific/auckland', 'pacific/bougainville', 'pacific/chatham', 'pacific/chuuk',
                          'pacific/easter', 'pacific/efate', 'pacific/enderbury', 'pacific/fakaofo',
                          'pacific/fiji', 'pacific/funafuti', 'pacific/galapagos', 'pacific/gambier',
                          'pacific/guadalcanal', 'pacific/guam', 'pacific/honolulu', 'pacific/johnston',
                          'pacific/kanton', 'pacific/kiritimati', 'pacific/kosrae', 'pacific/kwajalein',
                          'pacific/majuro', 'pacific/marquesas', 'pacific/midway', 'pacific/nauru', 'pacific/niue',
                          'pacific/norfolk', 'pacific/noumea', 'pacific/pago_pago', 'pacific/palau',
                          'pacific/pitcairn', 'pacific/pohnpei', 'pacific/ponape', 'pacific/port_moresby',
                          'pacific/rarotonga', 'pacific/saipan', 'pacific/samoa', 'pacific/tahiti', 'pacific/tarawa',
                          'pacific/tongatapu', 'pacific/truk', 'pacific/wake', 'pacific/wallis',
                          'pacific/yap', 'poland', 'portugal', 'prc', 'pst8pdt', 'roc', 'rok', 'singapore', 'turkey',
                          'uct', 'universal', 'us/alaska', 'us/aleutian', 'us/arizona', 'us/central',
                          'us/east-indiana', 'us/eastern', 'us/hawaii', 'us/indiana-starke', 'us/michigan',
                          'us/mountain', 'us/pacific', 'us/samoa', 'utc', 'w-su', 'wet', 'zulu']
                  required:
                  - duration
                  - schedule
                  type: object
                maxItems: 20
                type: array
            required:
            - nodes
            type: object
            x-kubernetes-validations:
            - message: "handOff is an old name of afterDrain: set only afterDrain"
              rule: "!(has(self.afterDrain) && has(self.handOff))"
            - message: "afterDrain.then is required: set KeepCordoned or Uncordon"
              rule: >-
                has(self.handOff) || has(self.afterDrain) && (has(self.afterDrain.then) ||
                (has(self.afterDrain.waitFor) && self.afterDrain.waitFor != 'Nothing'))
            - message: "a window is shorter than timeouts.node, so no node would ever be started: set a longer window, a shorter timeouts.node, or onWindowEnd: Finish"
              rule: "!has(self.windows) || (has(self.onWindowEnd) && self.onWindowEnd == 'Finish') || self.windows.all(w, !w.duration.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(w.duration) >= (has(self.timeouts) && has(self.timeouts.node) && self.timeouts.node.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') ? duration(self.timeouts.node) : duration('15m')))"
            - message: "a window is shorter than timeouts.idle, which counts anew in each window: set a longer window, or a shorter timeouts.idle"
              rule: "!has(self.windows) || !has(self.timeouts) || !has(self.timeouts.idle) || !self.timeouts.idle.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || self.windows.all(w, !w.duration.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(w.duration) >= duration(self.timeouts.idle))"
            - message: "afterDrain.leaveLoadBalancers is a part of timeouts.maintenance: set a longer timeouts.maintenance"
              rule: "!has(self.afterDrain) || !has(self.afterDrain.leaveLoadBalancers) || !self.afterDrain.leaveLoadBalancers.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self.afterDrain.leaveLoadBalancers) < (has(self.timeouts) && has(self.timeouts.maintenance) && self.timeouts.maintenance.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') ? duration(self.timeouts.maintenance) : has(self.timeouts) && has(self.timeouts.handOff) && self.timeouts.handOff.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') ? duration(self.timeouts.handOff) : duration('1h'))"
            - message: "atMost of a rule is a part of timeouts.node, and the eviction follows it: set a longer timeouts.node, or a shorter atMost in pods.rules"
              rule: "!has(self.pods) || !has(self.pods.rules) || self.pods.rules.all(r, !has(r.atMost) || !r.atMost.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(r.atMost) < (has(self.timeouts) && has(self.timeouts.node) && self.timeouts.node.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') ? duration(self.timeouts.node) : duration('15m')))"
            - fieldPath: .windows
              messageExpression: "self.windows.map(w, w.schedule.matches(r'^\\s*(\\S+\\s+){2}[^*?\\s]+\\s+\\S+\\s+[^*?\\s]+\\s*$'), 'the schedule \"%s\" restricts both the day of the month and the day of the week, and cron takes the days of either field: you probably mean \"%s %s * %s %s#%s\". Write two windows if you mean both'.format([w.schedule, w.schedule.findAll(r'\\S+')[0], w.schedule.findAll(r'\\S+')[1], w.schedule.findAll(r'\\S+')[3], w.schedule.find(r'\\S+\\s*$').find(r'^\\w*'), w.schedule.matches(r'^\\s*(\\S+\\s+){2}(2[2-9]|3)\\S*-31\\s') ? 'L' : w.schedule.matches(r'^\\s*(\\S+\\s+){2}(0?[89]|1[0-4])\\b') ? '2' : w.schedule.matches(r'^\\s*(\\S+\\s+){2}(1[5-9]|2[01])\\b') ? '3' : w.schedule.matches(r'^\\s*(\\S+\\s+){2}[23]\\d') ? '4' : '1']))[0]"
              optionalOldSelf: true
              rule: "!has(self.windows) || !self.windows.exists(w, w.schedule.matches(r'^\\s*(\\S+\\s+){2}[^*?\\s]+\\s+\\S+\\s+[^*?\\s]+\\s*$')) || (oldSelf.hasValue() && has(oldSelf.value().windows) && oldSelf.value().windows == self.windows)"
            - message: "repeat: EachWindow needs windows"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || (has(self.windows) && size(self.windows) > 0)"
            - message: "repeat: EachWindow drains the same nodes in each run: set afterDrain.then: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.afterDrain) && has(self.afterDrain.then) && self.afterDrain.then == 'KeepCordoned')"
            - message: "repeat: EachWindow drains the same nodes in each run: set handOff.then: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.handOff) && has(self.handOff.then) && self.handOff.then == 'KeepCordoned')"
            - message: "repeat: EachWindow drains the same nodes in each run: set onNodeTimeout: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.onNodeTimeout) && self.onNodeTimeout in ['KeepCordoned', 'Keep'])"
            - message: "repeat: WhenNeeded must know which nodes need maintenance: set nodes.when or afterDrain.kubeletVersion"
              rule: "!has(self.repeat) || self.repeat != 'WhenNeeded' || (has(self.nodes.when) && size(self.nodes.when) > 0) || (has(self.afterDrain) && has(self.afterDrain.kubeletVersion))"
            - message: "nodes.maxSignalled counts the nodes with a condition or a taint of nodes.when: set one"
              rule: "!has(self.nodes.maxSignalled) || (has(self.repeat) && self.repeat == 'WhenNeeded') || (has(self.nodes.when) && self.nodes.when.exists(signal, !has(signal.label)))"
            - message: "Karpenter replaces only nodes that have drifted: with afterDrain.waitFor: Replacement, set nodes.when: [{label: drainplan.dev/replacement-required}]"
              rule: "!has(self.afterDrain) || !has(self.afterDrain.waitFor) || self.afterDrain.waitFor != 'Replacement' || (has(self.nodes.when) && size(self.nodes.when) == 1 && has(self.nodes.when[0].label) && self.nodes.when[0].label == 'drainplan.dev/replacement-required')"
            - message: "Karpenter drains and deletes these nodes: with afterDrain.waitFor: Replacement, remove jobs, onNodeTimeout, timeouts.operator, timeouts.termination, pace.order, pace.awaitCapacity, afterDrain.awaitVolumesDetached, afterDrain.leaveLoadBalancers, afterDrain.then: KeepCordoned, pods.gracePeriodSeconds, pods.whenBlocked, pods.unbudgeted, pods.unbudgetedWait, and the rules with Skip or AwaitCompletion"
              rule: "!has(self.afterDrain) || !has(self.afterDrain.waitFor) || self.afterDrain.waitFor != 'Replacement' || !((has(self.pods) && (has(self.pods.gracePeriodSeconds) || has(self.pods.whenBlocked) || has(self.pods.unbudgeted) || has(self.pods.unbudgetedWait) || (has(self.pods.rules) && self.pods.rules.exists(rule, has(rule.action) && !(rule.action in ['Evict', 'AwaitOperator']))))) || has(self.jobs) || has(self.onNodeTimeout) || (has(self.timeouts) && (has(self.timeouts.operator) || has(self.timeouts.termination))) || (has(self.pace) && (has(self.pace.order) || has(self.pace.awaitCapacity))) || has(self.afterDrain.awaitVolumesDetached) || has(self.afterDrain.leaveLoadBalancers) || (has(self.afterDrain.then) && self.afterDrain.then == 'KeepCordoned'))"
          status:
            default:
              observedGeneration: -1
            description: What the controller has done, and what it waits for.
            properties:
              awaitedChecksSeconds:
                description: "Internal: seconds that the plan has waited for its checks before a pause, such as the end of a window. They count for timeouts.checks."
                format: int32
                type: integer
              awaitingChecksSince:
                description: Since when the plan has waited only for its checks.
                format: date-time
                type: string
              awaitingTurnSince:
                description: |-
                  Internal: since when the plan has waited only for its checks, or for other plans with an identical check. Among these
                  plans, the plan that has waited longest goes first.
                format: date-time
                type: string
              blockedOn:
                description: |-
                  What blocks the plan or its next run: a PodDisruptionBudget, a reason such as LocalData, a check, a failed node, or a number of
                  nodes. "+2" stands for two more.
                type: string
              budgets:
                description: >-
                  The PodDisruptionBudgets that select waiting pods, with numbers that the
                  controller computes from the pods.
                items:
                  description: A PodDisruptionBudget that selects waiting pods.
                  properties:
                    currentHealthy:
                      description: Number of pods that are healthy now.
                      format: int32
                      type: integer
                    desiredHealthy:
                      description: Number of pods that must stay healthy.
                      format: int32
                      type: integer
                    disruptionsAllowed:
                      description: Number of evictions that the PodDisruptionBudget allows now.
                      format: int32
                      type: integer
                    expectedPods:
                      description: Number of pods that the PodDisruptionBudget expects.
                      format: int32
                      type: integer
                    name:
                      description: Name of the PodDisruptionBudget.
                      type: string
                    namespace:
                      description: Namespace of the PodDisruptionBudget.
                      type: string
                    reported:
                      description: >-
                        The numbers in the PodDisruptionBudget's own status. The field is present only
                        if they differ from the computed numbers.
                      properties:
                        currentHealthy:
                          description: Number of pods that are healthy now.
                          format: int32
                          type: integer
                        desiredHealthy:
                          description: Number of pods that must stay healthy.
                          format: int32
                          type: integer
                        disruptionsAllowed:
                          description: Number of evictions that the PodDisruptionBudget allows now.
                          format: int32
                          type: integer
                        expectedPods:
                          description: Number of pods that the PodDisruptionBudget expects.
                          format: int32
                          type: integer
                      required:
                      - currentHealthy
                      - desiredHealthy
                      - disruptionsAllowed
                      - expectedPods
                      type: object
                    waitingPods:
                      description: Number of pods on the plan's nodes that wait for this PodDisruptionBudget.
                      format: int32
                      type: integer
                  required:
                  - currentHealthy
                  - desiredHealthy
                  - disruptionsAllowed
                  - expectedPods
                  - name
                  - namespace
                  - waitingPods
                  type: object
                type: array
              checks:
                description: The last result of each check.
                items:
                  description: The last result of a check.
                  properties:
                    message:
                      default: ""
                      description: >-
                        The result as a sentence. The message names objects, but never shows the values
                        of their fields.
                      type: string
                    name:
                      description: Name of the check.
                      type: string
                    result:
                      description: |-
                        The result of the check. The plan continues only if the result is Passing.

                        Possible enum values:
                         - `Passing`: The expression is true for all objects, or the query returns nothing.
                         - `Failing`: The expression is not true for an object, or the query returns something.
                         - `NoObjects`: No object matches, the cluster does not know the kind, or a selector of the query matches no series.
                         - `Forbidden`: The controller lacks the RBAC right to list the objects, or Prometheus denies access.
                         - `Error`: The check could not be evaluated.
                         - `Invalid`: The expression or the query is wrong.
                         - `Outdated`: The last result is more than two minutes old.
                         - `Unknown`: There is no result yet.
                      enum:
                      - Passing
                      - Failing
                      - NoObjects
                      - Forbidden
                      - Error
                      - Invalid
                      - Outdated
                      - Unknown
                      type: string
                    since:
                      description: Since when the check has this result.
                      format: date-time
                      type: string
                  required:
                  - name
                  - result
                  type: object
                type: array
              checksFrom:
                description: "Internal: when the previous node was uncordoned. Earlier results of checks do not count."
                format: date-time
                type: string
              columns:
                description: "Internal: three columns of `kubectl get`."
                properties:
                  nextNode:
                    description: >-
                      When the window opens that the next node waits for, NodeFailed, or otherwise
                      waitingFor.reason.
                    type: string
                  nodes:
                    description: The progress, and how many nodes of a running plan have failed.
                    type: string
                  phase:
                    description: >-
                      Stopped if a failed node stops the plan, Stalled if something else does, and
                      otherwise the phase.
                    type: string
                type: object
              conditions:
                description: "Conditions: Ready, Reconciling, Stalled, DrainBlocked, WindowOpen, NodesHealthy, ChecksPassed and PreflightPassed."
                items:
                  description: >-
                    Condition contains details for one aspect of the current state of this API
                    Resource.
                  properties:
                    lastTransitionTime:
                      description: >-
                        lastTransitionTime is the last time the condition transitioned from one status
                        to another. This should be when the underlying condition changed.  If that is not
                        known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: >-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      type: string
                    observedGeneration:
                      description: >-
                        observedGeneration represents the .metadata.generation that the condition was
                        set based upon. For instance, if .metadata.generation is currently 12, but the
                        .status.conditions[x].observedGeneration is 9, the condition is out of date with
                        respect to the current state of the instance.
                      format: int64
                      type: integer
                    reason:
                      description: >-
                        reason contains a programmatic identifier indicating the reason for the
                        condition's last transition. Producers of specific condition types may define expected
                        values and meanings for this field, and whether the values are considered a
                        guaranteed API. The value should be a CamelCase string. This field may not be empty.
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              controlPlaneMembers:
                description: |-
                  Internal: number of control-plane nodes when the run started. While the cluster has fewer, the plan starts no
                  control-plane node.
                format: int32
                type: integer
              earlierRuns:
                description: Up to nine runs before lastRun, the latest first.
                items:
                  description: A run that has ended.
                  properties:
                    finishedAt:
                      description: When the run ended.
                      format: date-time
                      type: string
                    message:
                      default: ""
                      description: How the run ended, as a sentence.
                      type: string
                    nodeCounts:
                      default:
                        blocked: 0
                        done: 0
                        draining: 0
                        failed: 0
                        maintenance: 0
                        pending: 0
                        skipped: 0
                        total: 0
                      description: Number of nodes in each phase at the end.
                      properties:
                        blocked:
                          description: Pending nodes with the reason Blocked.
                          format: int32
                          type: integer
                        done:
                          description: Nodes that are done.
                          format: int32
                          type: integer
                        draining:
                          description: Nodes that are being drained.
                          format: int32
                          type: integer
                        failed:
                          description: Nodes that have failed.
                          format: int32
                          type: integer
                        handedOff:
                          description: "Deprecated: use maintenance."
                          format: int32
                          type: integer
                        maintenance:
                          description: Empty nodes whose maintenance the plan waits for.
                          format: int32
                          type: integer
                        pending:
                          description: Nodes that have not been started.
                          format: int32
                          type: integer
                        skipped:
                          description: Nodes that were deleted before they were done.
                          format: int32
                          type: integer
                        total:
                          description: All nodes of the plan.
                          format: int32
                          type: integer
                      required:
                      - blocked
                      - done
                      - draining
                      - failed
                      - pending
                      - skipped
                      - total
                      type: object
                    phase:
                      description: |-
                        How the run ended: Completed or Failed.

                        Possible enum values:
                         - `Invalid`: The spec is invalid. The message of the condition Ready says what to correct.
                         - `NoNodes`: The plan selects no node.
                         - `Pending`: The plan has not started yet.
                         - `Checked`: The plan has preflightOnly, and has checked all nodes. The condition PreflightPassed has the result.
                         - `Scheduled`: The plan waits for a window, for its next run, or for a node that needs it. No node is in progress.
                         - `Running`: The plan drains or maintains nodes, or waits until the next node can start.
                         - `Suspended`: The plan is suspended, because spec.suspend is true.
                         - `Completed`: All nodes are done.
                         - `Failed`: The plan has ended without success. Some nodes were not drained or maintained, or the checks did not pass in time.
                      enum:
                      - Invalid
                      - NoNodes
                      - Pending
                      - Checked
                      - Scheduled
                      - Running
                      - Suspended
                      - Completed
                      - Failed
                      type: string
                    podsEvicted:
                      default: 0
                      description: Number of pods that the run has removed from their nodes.
                      format: int32
                      type: integer
                    run:
                      description: Number of the run, counted from 1.
                      format: int32
                      type: integer
                    startedAt:
                      description: When the run started.
                      format: date-time
                      type: string
                    stopped:
                      description: >-
                        Whether a node with a failed maintenance has stopped the plan at the end of the
                        run.
                      type: boolean
                  required:
                  - finishedAt
                  - phase
                  - run
                  type: object
                type: array
              expectedEnd:
                description: |-
                  When the plan will end if nothing changes. The field is absent if a node is expected to fail, or if the cluster is too large to be
                  simulated.
                format: date-time
                type: string
              finishedAt:
                description: When the plan ended. A plan that repeats never has this field.
                format: date-time
                type: string
              idleSince:
                description: "Since when the plan has been idle: no node is in progress, and no node can start."
                format: date-time
                type: string
              impact:
                description: >-
                  What the next run will cost even if it succeeds. Only a plan that waits, or
                  that has preflightOnly, has this field.
                items:
                  description: A risk that the plan takes in order to go on.
                  properties:
                    message:
                      description: The risk, as a sentence.
                      type: string
                    reason:
                      description: The kind of the risk, as one word. docs/reference/reasons.md lists all of them.
                      type: string
                  required:
                  - message
                  - reason
                  type: object
                type: array
              jobAttempts:
                description: "Internal: how many times the plan has started a node with Jobs, in all runs."
                format: int32
                type: integer
              jobs:
                description: The Jobs of the nodes in progress, and Jobs of other nodes that have not ended.
                items:
                  description: >-
                    A Job for a node. The status lists it before it is created, and until the plan
                    is finished with the node.
                  properties:
                    attempt:
                      description: "Internal: the attempt that the Job belongs to. Each time the plan starts a node, the number grows by one."
                      format: int32
                      type: integer
                    complete:
                      description: |-
                        Whether the Job has succeeded with the termination message "complete". With this message, a Job says that the node needs
                        no reboot and no upgrade.
                      type: boolean
                    deadline:
                      description: |-
                        When the Job must have ended. A Job that has not ended by then has failed. The controller deletes that Job, unless it is a
                        maintenance or afterReturn Job that has started: such a Job may be changing the machine, and keeps running.
                      format: date-time
                      type: string
                    message:
                      description: Why the Job has not succeeded.
                      type: string
                    name:
                      description: Name of the Job.
                      type: string
                    namespace:
                      description: Namespace of the Job, once it exists.
                      type: string
                    node:
                      description: Name of the node.
                      type: string
                    notStarted:
                      description: Whether the Job has failed before any of its containers had started.
                      type: boolean
                    phase:
                      description: |-
                        Phase of the Job.

                        Possible enum values:
                         - `Pending`: The Job has not been started.
                         - `Running`: The Job has been started.
                         - `Succeeded`: The Job has succeeded.
                         - `Interrupted`: A Unix signal or a shutdown ended the Job. The Job counts as successful if the awaited reboot or upgrade follows.
                         - `Failed`: The Job has failed, was deleted, or had not ended at its deadline.
                         - `Cancelled`: The plan gave up the node before the Job was started.
                      enum:
                      - Pending
                      - Running
                      - Succeeded
                      - Interrupted
                      - Failed
                      - Cancelled
                      type: string
                    reported:
                      description: "Internal: whether the node has failed because of this Job, so that its message names the Job already."
                      type: boolean
                    since:
                      description: Since when the Job is in this phase.
                      format: date-time
                      type: string
                    step:
                      description: |-
                        When the Job runs.

                        Possible enum values:
                         - `BeforeDrain`: The Job runs before the plan cordons the node.
                         - `Maintenance`: The Job runs when the node is empty.
                         - `AfterReturn`: The Job runs after the maintenance, or after the plan has given up the node.
                      enum:
                      - BeforeDrain
                      - Maintenance
                      - AfterReturn
                      type: string
                    template:
                      description: Name of the CronJob that the Job is made from.
                      type: string
                    uid:
                      description: >-
                        UID of the Job. The Job is created suspended, and started only after the status
                        has this field.
                      type: string
                    undoneBy:
                      description: |-
                        Internal: name of the CronJob that undoes this beforeDrain Job. The plan uses that CronJob even if jobs.afterReturn is
                        removed from the spec.
                      type: string
                  required:
                  - attempt
                  - deadline
                  - name
                  - node
                  - phase
                  - since
                  - step
                  - template
                  type: object
                type: array
              lastRun:
                description: The last run that has ended. Only a plan that repeats has this field.
                properties:
                  finishedAt:
                    description: When the run ended.
                    format: date-time
                    type: string
                  message:
                    default: ""
                    description: How the run ended, as a sentence.
                    type: string
                  nodeCounts:
                    default:
                      blocked: 0
                      done: 0
                      draining: 0
                      failed: 0
                      maintenance: 0
                      pending: 0
                      skipped: 0
                      total: 0
                    description: Number of nodes in each phase at the end.
                    properties:
                      blocked:
                        description: Pending nodes with the reason Blocked.
                        format: int32
                        type: integer
                      done:
                        description: Nodes that are done.
                        format: int32
                        type: integer
                      draining:
                        description: Nodes that are being drained.
                        format: int32
                        type: integer
                      failed:
                        description: Nodes that have failed.
                        format: int32
                        type: integer
                      handedOff:
                        description: "Deprecated: use maintenance."
                        format: int32
                        type: integer
                      maintenance:
                        description: Empty nodes whose maintenance the plan waits for.
                        format: int32
                        type: integer
                      pending:
                        description: Nodes that have not been started.
                        format: int32
                        type: integer
                      skipped:
                        description: Nodes that were deleted before they were done.
                        format: int32
                        type: integer
                      total:
                        description: All nodes of the plan.
                        format: int32
                        type: integer
                    required:
                    - blocked
                    - done
                    - draining
                    - failed
                    - pending
                    - skipped
                    - total
                    type: object
                  phase:
                    description: |-
                      How the run ended: Completed or Failed.

                      Possible enum values:
                       - `Invalid`: The spec is invalid. The message of the condition Ready says what to correct.
                       - `NoNodes`: The plan selects no node.
                       - `Pending`: The plan has not started yet.
                       - `Checked`: The plan has preflightOnly, and has checked all nodes. The condition PreflightPassed has the result.
                       - `Scheduled`: The plan waits for a window, for its next run, or for a node that needs it. No node is in progress.
                       - `Running`: The plan drains or maintains nodes, or waits until the next node can start.
                       - `Suspended`: The plan is suspended, because spec.suspend is true.
                       - `Completed`: All nodes are done.
                       - `Failed`: The plan has ended without success. Some nodes were not drained or maintained, or the checks did not pass in time.
                    enum:
                    - Invalid
                    - NoNodes
                    - Pending
                    - Checked
                    - Scheduled
                    - Running
                    - Suspended
                    - Completed
                    - Failed
                    type: string
                  podsEvicted:
                    default: 0
                    description: Number of pods that the run has removed from their nodes.
                    format: int32
                    type: integer
                  run:
                    description: Number of the run, counted from 1.
                    format: int32
                    type: integer
                  startedAt:
                    description: When the run started.
                    format: date-time
                    type: string
                  stopped:
                    description: >-
                      Whether a node with a failed maintenance has stopped the plan at the end of the
                      run.
                    type: boolean
                required:
                - finishedAt
                - phase
                - run
                type: object
              lastSuccess:
                description: "Internal: when the last maintenance began that has succeeded. It separates two failures, even if its node is deleted."
                format: date-time
                type: string
              lostCanaries:
                description: Names of the canaries that were deleted before the end of their soak.
                items:
                  type: string
                type: array
              maintained:
                description: "Internal: up to 100 nodes that a repeating plan has maintained within the last 24 hours."
                items:
                  description: A node that a repeating plan has maintained within the last 24 hours.
                  properties:
                    at:
                      description: When the last maintenance of the node began.
                      format: date-time
                      type: string
                    before:
                      description: When the second to last maintenance of the node began.
                      format: date-time
                      type: string
                    name:
                      description: Name of the node.
                      type: string
                  required:
                  - at
                  - name
                  type: object
                type: array
              missingNodes:
                description: Names in spec.nodes.names that match no node.
                items:
                  type: string
                type: array
              moreDone:
                description: Names of nodes that are done and not listed in nodes.
                items:
                  type: string
                type: array
              moreFailed:
                description: Names of nodes that have failed and are not listed in nodes.
                items:
                  type: string
                type: array
              moreSkipped:
                description: Names of nodes that were skipped and are not listed in nodes.
                items:
                  type: string
                type: array
              moved:
                description: The workloads that have not got back all the pods that this plan has evicted.
                items:
                  description: >-
                    A workload that owns pods which the plan evicts. The status lists this owner
                    before any of its pods is evicted.
                  properties:
                    apiVersion:
                      description: API group and version of the owner.
                      type: string
                    budget:
                      description: The PodDisruptionBudget that selects the owner's pods.
                      type: string
                    budgetExpected:
                      description: |-
                        Number of pods that the PodDisruptionBudget expected before the first eviction. The field is present only if that number
                        is computed from the replicas of workloads.
                      format: int32
                      type: integer
                    controlled:
                      description: "Internal: whether the owner is a StatefulSet that has a controller. That controller may delete it and create it again."
                      type: boolean
                    evicted:
                      default: 0
                      description: Number of the owner's pods that the plan has evicted.
                      format: int32
                      type: integer
                    finishedAt:
                      description: "Internal: since when the plan has finished the nodes that had the owner's pods."
                      format: date-time
                      type: string
                    goneSince:
                      description: "Internal: when the owner was deleted. The plan waits for a new owner with the same name."
                      format: date-time
                      type: string
                    kind:
                      description: >-
                        Kind of the owner. For the pods of a Deployment, the kind is Deployment and not
                        ReplicaSet.
                      type: string
                    name:
                      description: Name of the owner.
                      type: string
                    namespace:
                      description: Namespace of the owner.
                      type: string
                    readyBefore:
                      default: 0
                      description: Number of the owner's pods that were Ready before the first eviction.
                      format: int32
                      type: integer
                    roleLabel:
                      description: "Internal: the label by which an operator gives the pods their roles. A replacement is back only with that label."
                      type: string
                    uid:
                      description: UID of the owner.
                      type: string
                  required:
                  - apiVersion
                  - kind
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              needs:
                description: "The nodes that need maintenance. Only a plan with nodes.when or repeat: WhenNeeded has this field."
                properties:
                  keptOut:
                    default: 0
                    description: >-
                      Number of nodes that the plan keeps cordoned until somebody repairs, uncordons
                      or deletes them.
                    format: int32
                    type: integer
                  needed:
                    default: 0
                    description: >-
                      Number of nodes that need maintenance. Nodes in the states KeptOut and Observed
                      do not count.
                    format: int32
                    type: integer
                  nodes:
                    description: >-
                      Up to 100 nodes that need maintenance, or that have the state KeptOut or
                      Observed.
                    items:
                      description: A node that needs maintenance, or that the plan keeps cordoned.
                      properties:
                        cause:
                          description: |-
                            Why the node needs maintenance: the matching entry of nodes.when, or the version of the kubelet. The field may be absent in
                            the state KeptOut.
                          type: string
                        name:
                          description: Name of the node.
                          type: string
                        since:
                          description: Since when the controller has seen this cause, or has kept the node cordoned.
                          format: date-time
                          type: string
                        state:
                          description: |-
                            What the plan does about the node.

                            Possible enum values:
                             - `InProgress`: The plan drains or maintains the node now.
                             - `Due`: The plan will drain the node when its turn comes.
                             - `Observed`: The condition, taint or label has not yet lasted as long as nodes.when requires.
                             - `AwaitingRetry`: The last drain has failed, or the node still needs maintenance after its maintenance. The plan tries the node again later.
                             - `UncordonedByHand`: Somebody has uncordoned the node, so the plan leaves the node alone for now.
                             - `CordonedByOther`: Somebody else has cordoned the node.
                             - `NotReady`: The node is not Ready, so evicted pods would never finish terminating.
                             - `KeptOut`: The plan keeps the node cordoned until somebody repairs, uncordons or deletes it.
                          enum:
                          - InProgress
                          - Due
                          - Observed
                          - AwaitingRetry
                          - UncordonedByHand
                          - CordonedByOther
                          - NotReady
                          - KeptOut
                          type: string
                        transition:
                          description: "Internal: lastTransitionTime of the condition. Another value means that the condition has cleared meanwhile."
                          format: date-time
                          type: string
                        until:
                          description: >-
                            When the plan may start the node. The field is present only if the node waits
                            for a known time.
                          format: date-time
                          type: string
                      required:
                      - name
                      - since
                      - state
                      type: object
                    type: array
                  oldestSince:
                    description: Since when the node that has waited longest needs maintenance.
                    format: date-time
                    type: string
                  recordedRun:
                    description: "Internal: the last run whose results are all stored on its nodes."
                    format: int32
                    type: integer
                  signalled:
                    default: 0
                    description: Number of nodes that count toward the limit nodes.maxSignalled.
                    format: int32
                    type: integer
                  unlistedSince:
                    description: |-
                      Internal: some nodes that need maintenance may not fit into the list nodes. This is the earliest time since which one of
                      these nodes has needed the plan.
                    format: date-time
                    type: string
                type: object
              newNodes:
                description: "Internal: what the plan expects of the nodes that take the place of deleted ones."
                properties:
                  broken:
                    description: The last new node that was broken. It still stops the plan when it is gone.
                    properties:
                      createdAt:
                        description: When the Node object was created.
                        format: date-time
                        type: string
                      lostAt:
                        description: When the plan saw that the node was gone.
                        format: date-time
                        type: string
                      name:
                        description: Name of the node.
                        type: string
                    required:
                    - createdAt
                    - name
                    type: object
                  daemonSets:
                    description: The DaemonSets that had a Ready pod on an old node.
                    items:
                      type: string
                    type: array
                  pools:
                    description: >-
                      The NodePools of the old nodes. Their new nodes count, beside those that the
                      plan selects.
                    items:
                      type: string
                    type: array
                  since:
                    description: A node is new if it was created at this time or later.
                    format: date-time
                    type: string
                  unhealthySince:
                    additionalProperties:
                      description: >-
                        Time is a wrapper around time.Time which supports correct marshaling to YAML
                        and JSON.  Wrappers are provided for many of the factory methods that the time
                        package offers.
                      format: date-time
                      type: string
                    description: >-
                      The oldest new nodes that are not healthy, each with the time at which the plan
                      first saw that.
                    type: object
                required:
                - since
                type: object
              nextWindow:
                description: When the next window opens.
                format: date-time
                type: string
              nodeCounts:
                description: Number of nodes in each phase.
                properties:
                  blocked:
                    description: Pending nodes with the reason Blocked.
                    format: int32
                    type: integer
                  done:
                    description: Nodes that are done.
                    format: int32
                    type: integer
                  draining:
                    description: Nodes that are being drained.
                    format: int32
                    type: integer
                  failed:
                    description: Nodes that have failed.
                    format: int32
                    type: integer
                  handedOff:
                    description: "Deprecated: use maintenance."
                    format: int32
                    type: integer
                  maintenance:
                    description: Empty nodes whose maintenance the plan waits for.
                    format: int32
                    type: integer
                  pending:
                    description: Nodes that have not been started.
                    format: int32
                    type: integer
                  skipped:
                    description: Nodes that were deleted before they were done.
                    format: int32
                    type: integer
                  total:
                    description: All nodes of the plan.
                    format: int32
                    type: integer
                required:
                - blocked
                - done
                - draining
                - failed
                - pending
                - skipped
                - total
                type: object
              nodes:
                description: >-
                  All nodes in progress, and up to 100 nodes that have ended, are blocked, or
                  wait for another plan or tool.
                items:
                  description: A node of the plan.
                  properties:
                    awaitingOperators:
                      description: |-
                        Internal: UIDs of pods that an operator has to move and has not reacted to yet, at most 20. The other pods are not evicted
                        meanwhile.
                      items:
                        type: string
                      type: array
                    awaitingOperatorsSince:
                      description: "Internal: since when the node has waited only for the pods in awaitingOperators. timeouts.operator counts from this time."
                      format: date-time
                      type: string
                    awaitingRoom:
                      description: |-
                        Internal: up to 10 PodDisruptionBudgets, such as shop/db. Their pods leave this node first, because the other nodes have
                        too little free capacity for all pods.
                      items:
                        type: string
                      type: array
                    bootID:
                      description: Boot ID of the node when its maintenance began.
                      type: string
                    canary:
                      description: |-
                        The state of a canary, a node on which the plan tests the maintenance first (pace.canary). Other nodes lack this field.

                        Possible enum values:
                         - `Observed`: The plan observes this canary, and the other nodes wait.
                         - `Passed`: The node has stayed healthy for pace.canary.soak.
                      enum:
                      - Observed
                      - Passed
                      type: string
                    deadline:
                      description: >-
                        During the drain, the node must be empty by this time. During the maintenance,
                        the maintenance must end by this time.
                      format: date-time
                      type: string
                    deletingSince:
                      description: |-
                        When the plan began to delete the pods that remained at the deadline (onNodeTimeout: DeletePods). timeouts.termination
                        counts from this time.
                      format: date-time
                      type: string
                    drainedAt:
                      description: When the node became empty. The maintenance of the node begins at this time.
                      format: date-time
                      type: string
                    emptySince:
                      description: "Internal: since when the empty node has waited for the replacements of the pods in tolerating to get other nodes."
                      format: date-time
                      type: string
                    finishedAt:
                      description: When the node was done, failed or skipped.
                      format: date-time
                      type: string
                    kubeletVersion:
                      description: Version of the kubelet when the maintenance began.
                      type: string
                    longestWait:
                      description: >-
                        The longest wait of the node or of one of its pods since the plan started the
                        node. A wait counts only when it has ended.
                      properties:
                        budget:
                          description: The PodDisruptionBudget that the pod waited on, such as shop/web.
                          type: string
                        reason:
                          description: >-
                            Why the pod or the node waited, as one word. docs/reference/reasons.md lists
                            all reasons.
                          type: string
                        seconds:
                          description: How long the wait lasted, in seconds.
                          format: int64
                          type: integer
                      required:
                      - reason
                      - seconds
                      type: object
                    maintenance:
                      description: The progress of the node's maintenance.
                      properties:
                        awaitedPods:
                          additionalProperties:
                            format: int32
                            type: integer
                          description: |-
                            Internal: the UIDs of the workloads on a node that has started only because an autoscaler is expected to add a node. Each has the
                            number of its pods that had a node then. The drain ends only when as many have one again.
                          type: object
                        bootedAgain:
                          description: >-
                            Whether the node was unhealthy after its reboot, and has booted again without a
                            maintenance request.
                          type: boolean
                        capacity:
                          description: "Internal: the CPUs and the memory that the machine had when its reboot or upgrade began."
                          properties:
                            cpus:
                              default: 0
                              description: Number of CPUs.
                              format: int64
                              type: integer
                            memory:
                              default: 0
                              description: Memory in bytes.
                              format: int64
                              type: integer
                          type: object
                        checksum:
                          description: "Internal: checksum of the pods in nodePods at the time wellSince. The checksum changes with each restart."
                          format: int64
                          type: integer
                        conditions:
                          description: "Internal: the types of the conditions that the node had before its maintenance. They do not count against it."
                          items:
                            type: string
                          type: array
                        devices:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: "Internal: the extended resources that were allocatable when the maintenance began, such as nvidia.com/gpu, with their amounts."
                          type: object
                        excludedFirst:
                          description: "Internal: whether the node leaves its load balancers before its pods, which extends timeouts.node."
                          type: boolean
                        excludedSince:
                          description: "Internal: since when the node is excluded from load balancers (afterDrain.leaveLoadBalancers)."
                          format: date-time
                          type: string
                        inheritedCordon:
                          additionalProperties:
                            type: string
                          description: "Internal: the annotations that say who else wants the node cordoned. A Node object that registers again gets them back."
                          type: object
                        labels:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          description: |-
                            Internal: the labels of the node that its evicted pods select, each with the values that they accept. An empty list accepts
                            any value. The node is back only with these labels.
                          type: object
                        lastBootID:
                          description: "Internal: the boot ID after the maintenance. Another one shows a reboot that nobody has requested."
                          type: string
                        leftCordoned:
                          description: |-
                            Whether the plan keeps the node cordoned because its maintenance has failed. If the node is schedulable
                            now, somebody else has uncordoned it.
                          type: boolean
                        nodePods:
                          additionalProperties:
                            type: string
                          description: |-
                            Internal: DaemonSet pods and static pods that were Ready when the maintenance began. The key is NAMESPACE/daemonset/NAME or
                            NAMESPACE/pod/NAME. The value identifies the containers that ran then.
                          type: object
                        ordered:
                          description: |-
                            The value of afterDrain.waitFor with which the label or a Job has requested the maintenance.

                            Possible enum values:
                             - `Nothing`: A node is done when it is empty.
                             - `Release`: Wait until somebody annotates the node with drainplan.dev/release=PLAN, where PLAN is the name of the plan.
                             - `Reboot`: Wait until the node has a new boot ID and is Ready.
                             - `Upgrade`: Wait until the node is Ready with afterDrain.kubeletVersion. Without that field, any change of the version counts.
                             - `Deletion`: Wait until the Node object is deleted.
                             - `Replacement`: Let Karpenter replace each drifted node in its turn. The plan evicts no pod itself. See docs/guides/karpenter.md.
                          enum:
                          - Nothing
                          - Release
                          - Reboot
                          - Upgrade
                          - Deletion
                          - Replacement
                          type: string
                        paused:
                          description: "Internal: whether spec.suspend delays the drain or the maintenance."
                          type: boolean
                        readySince:
                          description: Since when the node is Ready after its reboot, upgrade or release.
                          format: date-time
                          type: string
                        registeredAgain:
                          description: "Internal: whether the Node object was deleted, and the machine has registered again under the same name."
                          type: boolean
                        removalAnnounced:
                          description: "Internal: whether an autoscaler has announced the removal of the node by a taint."
                          type: boolean
                        replacedBy:
                          description: Name of the new node that has replaced this deleted node.
                          type: string
                        resumedAt:
                          description: >-
                            When the drain or the maintenance went on after a suspension, or after a time
                            without a controller. Its timeout counts from then.
                          format: date-time
                          type: string
                        signalReturned:
                          description: |-
                            Whether the node's condition or taint has returned after its last maintenance. In that case the node gets no further
                            maintenance, and stays cordoned.
                          type: boolean
                        startupTaints:
                          description: "Internal: the keys of the start-up taints that the node had before its maintenance. They do not delay its return."
                          items:
                            type: string
                          type: array
                        state:
                          description: |-
                            The state of the maintenance while the plan waits for the node: Empty, Requested or Returning, or Offered or Leaving if Karpenter
                            replaces the node. See docs/reference/drainplan.md#the-states-of-a-maintenance.
                          type: string
                        taints:
                          description: "Internal: the keys of the other taints with NoSchedule or NoExecute that the node had. A new one delays its return."
                          items:
                            type: string
                          type: array
                        targetVersion:
                          description: |-
                            Internal: the value of afterDrain.kubeletVersion when the node was started. If the spec changes that version before the upgrade is
                            requested, the node starts again. After the maintenance request, a plan with repeat: WhenNeeded still accepts this version.
                          type: string
                        uncordonedEarly:
                          description: |-
                            Whether the plan has uncordoned the node before its DaemonSet pods and static pods were Ready. The plan does so when
                            evicted pods fit on no other node.
                          type: boolean
                        wellSince:
                          description: "Internal: since when the node and the pods in nodePods have been Ready without a restart."
                          format: date-time
                          type: string
                        workDone:
                          description: >-
                            Whether the work had been done when the maintenance timed out, so that only the
                            health of the node was missing.
                          type: boolean
                      type: object
                    message:
                      description: Why the node is in this phase, as a sentence.
                      type: string
                    messageParts:
                      description: "Internal: the message with its times and commands kept apart. The field is absent if the message has none."
                      properties:
                        remedies:
                          description: What helps. The first step is listed first.
                          items:
                            description: One step that helps.
                            properties:
                              command:
                                description: "Deprecated: use commandLine."
                                items:
                                  type: string
                                type: array
                              commandLine:
                                description: >-
                                  A command that does it, as a line for a shell. It has no flags that select the
                                  cluster.
                                type: string
                              kind:
                                description: |-
                                  The kind of action that the text suggests first.

                                  Possible enum values:
                                   - `Wait`: Nothing has to change.
                                   - `EditBudget`: A PodDisruptionBudget has to change.
                                   - `EditPlan`: The spec of the plan has to change.
                                   - `Other`: Something else has to be checked or repaired.
                                enum:
                                - Wait
                                - EditBudget
                                - EditPlan
                                - Other
                                type: string
                              lines:
                                description: Lines of YAML to paste into the place that the text names.
                                items:
                                  type: string
                                type: array
                              offersPlanEdit:
                                description: Whether a change of the plan is among the ways that the text offers.
                                type: boolean
                              text:
                                description: What to do, or what the command is for.
                                type: string
                            required:
                            - kind
                            - text
                            type: object
                          type: array
                        text:
                          description: What is the case, as sentences.
                          type: string
                        times:
                          description: >-
                            The byte offsets at which the text has a time in UTC, so that a client can show
                            it in another time zone.
                          items:
                            format: int32
                            type: integer
                          type: array
                      type: object
                    moreWaiting:
                      description: Number of waiting pods that are not listed in waiting.
                      format: int32
                      type: integer
                    name:
                      description: Name of the node.
                      type: string
                    phase:
                      description: |-
                        Phase of the node.

                        Possible enum values:
                         - `Pending`: The node has not been started.
                         - `Draining`: The plan cordons the node and evicts its pods.
                         - `Maintenance`: The node is empty, and the plan waits for its maintenance.
                         - `Done`: The node was drained, and its maintenance has ended. A node that already had afterDrain.kubeletVersion is Done without a drain.
                         - `Failed`: The drain or the maintenance has failed, or the node broke afterwards. The reason says why.
                         - `Skipped`: The node was deleted before it was done, or somebody else has cordoned it (nodes.whenCordoned: Skip).
                         - `HandedOff`: Deprecated name of Maintenance.
                      enum:
                      - Pending
                      - Draining
                      - Maintenance
                      - Done
                      - Failed
                      - Skipped
                      - HandedOff
                      type: string
                    podsEvicted:
                      description: |-
                        Number of pods of this node that the plan has evicted, or deleted at the deadline. The number
                        includes pods that are still terminating.
                      format: int32
                      type: integer
                    podsLeft:
                      description: >-
                        Number of pods that still have to leave the node, including waiting and
                        terminating pods.
                      format: int32
                      type: integer
                    podsTerminating:
                      description: Number of pods in podsLeft that are terminating.
                      format: int32
                      type: integer
                    reason:
                      description: >-
                        Why the node is in this phase, as one word. docs/reference/reasons.md lists all
                        reasons.
                      pattern: ^[A-Z][A-Za-z]{0,63}$
                      type: string
                    reasonSince:
                      description: Since when a node in progress has this reason.
                      format: date-time
                      type: string
                    returned:
                      description: "Internal: pods that were created on this node although the node was cordoned. The list has at most two pods of a workload."
                      items:
                        description: A pod on a node that is being drained, and its controller.
                        properties:
                          owner:
                            description: UID of the pod's controller.
                            type: string
                          pod:
                            description: UID of the pod.
                            type: string
                        required:
                        - owner
                        - pod
                        type: object
                      type: array
                    stage:
                      description: |-
                        The step that a node in progress has reached, such as Evicting or AwaitingReboot. docs/reference/drainplan.md#stages lists all
                        stages.
                      pattern: ^[A-Z][A-Za-z]{0,63}$
                      type: string
                    startedAt:
                      description: When the node was started.
                      format: date-time
                      type: string
                    switchovers:
                      description: "Internal: the PodDisruptionBudgets of the node's primaries, such as shop/db-primary, until each selects a Ready pod on another node."
                      items:
                        type: string
                      type: array
                    switchoversSince:
                      description: "Internal: since when the operators of all switchovers have reacted, or when the last switchover has ended."
                      format: date-time
                      type: string
                    timesUnanswered:
                      description: "Internal: how often the node was uncordoned before, because an operator did not move its pod."
                      format: int32
                      type: integer
                    tolerating:
                      description: |-
                        Internal: up to 20 pods of this node that tolerate the cordon, usually one for each workload. Their replacements may be
                        scheduled to this node again.
                      items:
                        description: A pod on a node that is being drained, and its controller.
                        properties:
                          owner:
                            description: UID of the pod's controller.
                            type: string
                          pod:
                            description: UID of the pod.
                            type: string
                        required:
                        - owner
                        - pod
                        type: object
                      type: array
                    uid:
                      description: >-
                        UID of the node. A node that is created again with the same name is another
                        node.
                      type: string
                    unusedAttachments:
                      description: "Internal: up to 32 VolumeAttachments that nothing used when the drain began. The node does not wait for them."
                      items:
                        type: string
                      type: array
                    update:
                      description: What the maintenance has changed on the machine.
                      properties:
                        after:
                          default: ""
                          description: The same version now, or when the maintenance ended.
                          type: string
                        before:
                          default: ""
                          description: >-
                            The version of the kernel when the maintenance began. In an upgrade, this is
                            the version of the kubelet.
                          type: string
                        doneAt:
                          description: >-
                            When the plan saw that the work was done, for example that the machine had
                            booted.
                          format: date-time
                          type: string
                      type: object
                    waiting:
                      description: Pods that cannot be evicted now, at most 20.
                      items:
                        description: A pod that cannot be evicted now, and why.
                        properties:
                          budgets:
                            description: PodDisruptionBudgets that select the pod, at most 10.
                            items:
                              type: string
                            type: array
                          message:
                            description: Why the pod waits, with names and numbers, and what to change.
                            type: string
                          namespace:
                            description: Namespace of the pod.
                            type: string
                          outlook:
                            description: |-
                              Whether waiting helps.

                              Possible enum values:
                               - `WillClear`: Yes: the pod can be evicted after some time, and nobody has to do anything.
                               - `MayClear`: Perhaps: something has to recover first.
                               - `NeverClears`: No: somebody has to change something.
                            enum:
                            - WillClear
                            - MayClear
                            - NeverClears
                            type: string
                          pod:
                            description: Name of the pod.
                            type: string
                          reason:
                            description: Why the pod waits, as one word. docs/reference/reasons.md lists all reasons.
                            pattern: ^[A-Z][A-Za-z]{0,63}$
                            type: string
                          remedy:
                            description: >-
                              What to change. This field repeats the end of the message, and is absent if the
                              status would be too large.
                            type: string
                          remedyKind:
                            description: |-
                              The kind of action that the remedy suggests first.

                              Possible enum values:
                               - `Wait`: Nothing has to change.
                               - `EditBudget`: A PodDisruptionBudget has to change.
                               - `EditPlan`: The spec of the plan has to change.
                               - `Other`: Something else has to be checked or repaired.
                            enum:
                            - Wait
                            - EditBudget
                            - EditPlan
                            - Other
                            type: string
                          since:
                            description: Since when the pod waits for this reason.
                            format: date-time
                            type: string
                        required:
                        - message
                        - namespace
                        - outlook
                        - pod
                        - reason
                        - since
                        type: object
                      type: array
                  required:
                  - name
                  - phase
                  - podsEvicted
                  - podsLeft
                  type: object
                type: array
              notes:
                description: "Internal: the controller's own notes, as one line of JSON."
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                format: int64
                type: integer
              phase:
                description: |-
                  The state of the plan in one word, for people. Programs should read the conditions.

                  Possible enum values:
                   - `Invalid`: The spec is invalid. The message of the condition Ready says what to correct.
                   - `NoNodes`: The plan selects no node.
                   - `Pending`: The plan has not started yet.
                   - `Checked`: The plan has preflightOnly, and has checked all nodes. The condition PreflightPassed has the result.
                   - `Scheduled`: The plan waits for a window, for its next run, or for a node that needs it. No node is in progress.
                   - `Running`: The plan drains or maintains nodes, or waits until the next node can start.
                   - `Suspended`: The plan is suspended, because spec.suspend is true.
                   - `Completed`: All nodes are done.
                   - `Failed`: The plan has ended without success. Some nodes were not drained or maintained, or the checks did not pass in time.
                enum:
                - Invalid
                - NoNodes
                - Pending
                - Checked
                - Scheduled
                - Running
                - Suspended
                - Completed
                - Failed
                type: string
              podCounts:
                description: Number of evicted, waiting and terminating pods.
                properties:
                  evicted:
                    description: |-
                      Number of pods that the plan has evicted, or deleted at the deadline. The number includes
                      pods that are still terminating.
                    format: int32
                    type: integer
                  terminating:
                    description: Pods that are terminating.
                    format: int32
                    type: integer
                  waiting:
                    description: Pods that cannot be evicted now.
                    format: int32
                    type: integer
                required:
                - evicted
                - terminating
                - waiting
                type: object
              predictions:
                description: "Internal: whether pods with resource claims or another scheduler have found the room that their requests suggested."
                properties:
                  confirmed:
                    default: 0
                    description: For how many nodes all pods were scheduled.
                    format: int32
                    type: integer
                  failed:
                    description: Whether another pod has found no node.
                    type: boolean
                  open:
                    description: The nodes whose pods are not scheduled yet.
                    items:
                      type: string
                    type: array
                  withoutRoom:
                    description: The uids of the owners for whose pods no room was expected.
                    items:
                      type: string
                    type: array
                type: object
              preflightAt:
                description: "Internal: when all nodes were last checked. Only a plan with preflightOnly and more than 50 nodes has this field."
                format: date-time
                type: string
              problems:
                description: >-
                  What a person should know about the plan now, with what helps. `kubectl
                  drainplan status` shows this list.
                properties:
                  items:
                    description: Up to 20 problems. The worst is listed first.
                    items:
                      description: >-
                        One thing that a person should know. Its reason, nodes and objects identify it;
                        its sentences may change.
                      properties:
                        foreseen:
                          description: Whether the problem is about the next run.
                          type: boolean
                        nodes:
                          description: Names of the nodes that have the problem. A status lists at most 50.
                          items:
                            type: string
                          type: array
                        objects:
                          description: >-
                            The PodDisruptionBudgets, checks or workloads that the problem is about. A
                            status lists at most 10.
                          items:
                            type: string
                          type: array
                        reason:
                          description: >-
                            The kind of the problem, as one word. docs/reference/reasons.md lists all
                            reasons.
                          type: string
                        remedies:
                          description: What helps. The first step is listed first.
                          items:
                            description: One step that helps.
                            properties:
                              command:
                                description: "Deprecated: use commandLine."
                                items:
                                  type: string
                                type: array
                              commandLine:
                                description: >-
                                  A command that does it, as a line for a shell. It has no flags that select the
                                  cluster.
                                type: string
                              kind:
                                description: |-
                                  The kind of action that the text suggests first.

                                  Possible enum values:
                                   - `Wait`: Nothing has to change.
                                   - `EditBudget`: A PodDisruptionBudget has to change.
                                   - `EditPlan`: The spec of the plan has to change.
                                   - `Other`: Something else has to be checked or repaired.
                                enum:
                                - Wait
                                - EditBudget
                                - EditPlan
                                - Other
                                type: string
                              lines:
                                description: Lines of YAML to paste into the place that the text names.
                                items:
                                  type: string
                                type: array
                              offersPlanEdit:
                                description: Whether a change of the plan is among the ways that the text offers.
                                type: boolean
                              text:
                                description: What to do, or what the command is for.
                                type: string
                            required:
                            - kind
                            - text
                            type: object
                          type: array
                        severity:
                          description: |-
                            How much the problem matters.

                            Possible enum values:
                             - `Error`: The problem blocks the plan or its next run, and waiting may not help.
                             - `Warning`: The plan goes on, but somebody should know.
                             - `Info`: Nobody has to do anything.
                          enum:
                          - Error
                          - Warning
                          - Info
                          type: string
                        since:
                          description: Since when the problem exists, if that is known.
                          format: date-time
                          type: string
                        summary:
                          description: The problem in a few words. The field is absent if the text is short.
                          type: string
                        text:
                          description: What is the case, as sentences.
                          type: string
                        times:
                          description: >-
                            The byte offsets at which the text has a time in UTC, so that a client can show
                            it in another time zone.
                          items:
                            format: int32
                            type: integer
                          type: array
                      required:
                      - reason
                      - severity
                      type: object
                    type: array
                  nodeDomain:
                    description: >-
                      The domain that the names of all nodes share, such as
                      .eu-central-1.compute.internal. Clients leave it out of sentences.
                    type: string
                  omitted:
                    default: 0
                    description: Number of problems that are not listed.
                    format: int32
                    type: integer
                type: object
              progress:
                description: How many nodes are done, such as 5/12.
                type: string
              reported:
                description: "Internal: the problems that have had their chat message, for as long as they last."
                items:
                  description: A problem that has had its chat message.
                  properties:
                    at:
                      description: When the problem was reported.
                      format: date-time
                      type: string
                    cause:
                      description: The reason, and the PodDisruptionBudget if there is one.
                      type: string
                    node:
                      description: Name of the node. The field is absent for a problem of the whole plan.
                      type: string
                  required:
                  - at
                  - cause
                  type: object
                type: array
              run:
                description: Number of the current run of a repeating plan, counted from 1.
                format: int32
                type: integer
              runProblems:
                description: "Internal: up to 10 risks that the run has taken, or costs that it has had."
                items:
                  description: >-
                    One thing that a person should know. Its reason, nodes and objects identify it;
                    its sentences may change.
                  properties:
                    foreseen:
                      description: Whether the problem is about the next run.
                      type: boolean
                    nodes:
                      description: Names of the nodes that have the problem. A status lists at most 50.
                      items:
                        type: string
                      type: array
                    objects:
                      description: >-
                        The PodDisruptionBudgets, checks or workloads that the problem is about. A
                        status lists at most 10.
                      items:
                        type: string
                      type: array
                    reason:
                      description: >-
                        The kind of the problem, as one word. docs/reference/reasons.md lists all
                        reasons.
                      type: string
                    remedies:
                      description: What helps. The first step is listed first.
                      items:
                        description: One step that helps.
                        properties:
                          command:
                            description: "Deprecated: use commandLine."
                            items:
                              type: string
                            type: array
                          commandLine:
                            description: >-
                              A command that does it, as a line for a shell. It has no flags that select the
                              cluster.
                            type: string
                          kind:
                            description: |-
                              The kind of action that the text suggests first.

                              Possible enum values:
                               - `Wait`: Nothing has to change.
                               - `EditBudget`: A PodDisruptionBudget has to change.
                               - `EditPlan`: The spec of the plan has to change.
                               - `Other`: Something else has to be checked or repaired.
                            enum:
                            - Wait
                            - EditBudget
                            - EditPlan
                            - Other
                            type: string
                          lines:
                            description: Lines of YAML to paste into the place that the text names.
                            items:
                              type: string
                            type: array
                          offersPlanEdit:
                            description: Whether a change of the plan is among the ways that the text offers.
                            type: boolean
                          text:
                            description: What to do, or what the command is for.
                            type: string
                        required:
                        - kind
                        - text
                        type: object
                      type: array
                    severity:
                      description: |-
                        How much the problem matters.

                        Possible enum values:
                         - `Error`: The problem blocks the plan or its next run, and waiting may not help.
                         - `Warning`: The plan goes on, but somebody should know.
                         - `Info`: Nobody has to do anything.
                      enum:
                      - Error
                      - Warning
                      - Info
                      type: string
                    since:
                      description: Since when the problem exists, if that is known.
                      format: date-time
                      type: string
                    summary:
                      description: The problem in a few words. The field is absent if the text is short.
                      type: string
                    text:
                      description: What is the case, as sentences.
                      type: string
                    times:
                      description: >-
                        The byte offsets at which the text has a time in UTC, so that a client can show
                        it in another time zone.
                      items:
                        format: int32
                        type: integer
                      type: array
                  required:
                  - reason
                  - severity
                  type: object
                type: array
              startedAt:
                description: When the plan was first allowed to start nodes.
                format: date-time
                type: string
              stoppedBy:
                description: Up to 10 nodes whose failed maintenance stops the plan.
                items:
                  description: A node whose failed maintenance stops the plan.
                  properties:
                    cause:
                      description: Why the node has failed.
                      type: string
                    endsBy:
                      description: "What ends the stop: Recovery if the node only has to stay healthy, Retry, or Acceptance (kubectl drainplan resume --accept)."
                      type: string
                    failedAt:
                      description: When the node has failed.
                      format: date-time
                      type: string
                    name:
                      description: Name of the node.
                      type: string
                    outlook:
                      description: How the stop ends, or why it needs a person, as a sentence.
                      type: string
                    plan:
                      description: The plan that has maintained the node.
                      type: string
                    problem:
                      description: >-
                        What is wrong with the node now. The field is absent if the node is healthy
                        again.
                      type: string
                    recoversAt:
                      description: When the node has recovered, if it stays healthy.
                      format: date-time
                      type: string
                    retriedBy:
                      description: The plan that works on the node again, such as a retry.
                      type: string
                  required:
                  - cause
                  - failedAt
                  - name
                  - plan
                  type: object
                type: array
              surges:
                description: >-
                  Deployments to which an earlier release has added a replica. See the warning
                  ExtraReplica.
                items:
                  description: A Deployment to which an earlier release has added a replica.
                  properties:
                    attempt:
                      default: 0
                      description: Number of the attempt, counted from 1.
                      format: int32
                      type: integer
                    failure:
                      description: Why the pod was not moved.
                      type: string
                    name:
                      description: Name of the Deployment.
                      type: string
                    namespace:
                      description: Namespace of the Deployment.
                      type: string
                    node:
                      default: ""
                      description: Name of the node that the pod leaves.
                      type: string
                    pod:
                      description: Name of the pod that moves.
                      type: string
                    podUID:
                      description: UID of the pod that moves.
                      type: string
                    replicas:
                      description: The original number of replicas.
                      format: int32
                      type: integer
                    scaled:
                      description: >-
                        Whether the plan has added the replica. After a failed attempt, true means that
                        the plan had not removed the replica yet.
                      type: boolean
                    since:
                      description: >-
                        When the plan decided to add a replica. After a failed attempt, this is the
                        time of the failure.
                      format: date-time
                      type: string
                    uid:
                      description: UID of the Deployment.
                      type: string
                  required:
                  - name
                  - namespace
                  - pod
                  - podUID
                  - replicas
                  - since
                  - uid
                  type: object
                type: array
              suspendedAt:
                description: Since when the plan is suspended.
                format: date-time
                type: string
              unanswered:
                description: |-
                  Internal: nodes that were uncordoned because an operator did not move its pod. They are started again when the pod, its
                  budget or the spec has changed.
                items:
                  description: A node that was uncordoned because an operator did not move its pod.
                  properties:
                    at:
                      description: When the node was uncordoned.
                      format: date-time
                      type: string
                    name:
                      description: Name of the node.
                      type: string
                    pods:
                      default: []
                      description: >-
                        UIDs of the pods that no operator has moved. The node is Blocked for a minute,
                        unless they or their budgets change.
                      items:
                        type: string
                      type: array
                    podsEvicted:
                      default: 0
                      description: Number of pods that had been evicted from the node by then.
                      format: int32
                      type: integer
                    times:
                      default: 0
                      description: >-
                        How often the node was uncordoned for this reason. After three times, only a
                        change of the spec starts the node again.
                      format: int32
                      type: integer
                    uid:
                      description: UID of the node.
                      type: string
                  required:
                  - at
                  - name
                  - uid
                  type: object
                type: array
              waitingFor:
                description: >-
                  Why the next pending node does not start. The field is absent when no node is
                  pending.
                properties:
                  failsAt:
                    description: |-
                      The pending nodes fail at this time, unless a node can start earlier (timeouts.idle). The field appears when the plan has
                      been idle for 30 s.
                    format: date-time
                    type: string
                  message:
                    description: The cause, as a sentence.
                    type: string
                  reason:
                    description: >-
                      The cause, as one word, such as AwaitingSoak. docs/reference/drainplan.md#gates
                      explains the causes.
                    pattern: ^[A-Z][A-Za-z]{0,63}$
                    type: string
                  until:
                    description: >-
                      When the wait ends if nothing goes wrong. The field is absent if the time is
                      not known.
                    format: date-time
                    type: string
                required:
                - message
                - reason
                type: object
              warnings:
                description: >-
                  Up to 10 warnings about risks that the plan has taken. With preflightOnly,
                  these are risks that the plan would take.
                items:
                  description: A risk that the plan takes in order to go on.
                  properties:
                    message:
                      description: The risk, as a sentence.
                      type: string
                    reason:
                      description: The kind of the risk, as one word. docs/reference/reasons.md lists all of them.
                      type: string
                  required:
                  - message
                  - reason
                  type: object
                type: array
              worseNodes:
                description: "Internal: up to 10 nodes that are unhealthy after their maintenance, and the last such node that was deleted."
                items:
                  description: A node that lacks something since the plan has maintained it.
                  properties:
                    lostAt:
                      description: When the plan saw that the Node object was deleted.
                      format: date-time
                      type: string
                    name:
                      description: Name of the node.
                      type: string
                    orderedAt:
                      description: When its maintenance began.
                      format: date-time
                      type: string
                    previousSuccess:
                      description: The value that status.lastSuccess had then.
                      format: date-time
                      type: string
                    stops:
                      description: >-
                        Whether this loss stops the plan, because the maintenance before it also failed
                        or lost its node.
                      type: boolean
                    uid:
                      description: UID of the node.
                      type: string
                  required:
                  - name
                  - orderedAt
                  - uid
                  type: object
                type: array
              wouldBlock:
                description: >-
                  Up to 100 causes of the warning NodesWouldBlock, such as "BudgetNeverAllows of
                  shop/db".
                items:
                  type: string
                type: array
              yielded:
                description: "Internal: nodes that were uncordoned to resolve a deadlock with another node. They are started again after all others."
                items:
                  description: >-
                    A node that was uncordoned to resolve a deadlock with an older node, and is
                    Pending again.
                  properties:
                    at:
                      description: When the node was uncordoned.
                      format: date-time
                      type: string
                    message:
                      description: Why the node was uncordoned, as a sentence.
                      type: string
                    name:
                      description: Name of the node.
                      type: string
                    podsEvicted:
                      description: Number of pods that had been evicted from the node by then.
                      format: int32
                      type: integer
                    to:
                      description: >-
                        Name of the other node in the deadlock. The plan does not start this node while
                        the other node is in progress.
                      type: string
                    uid:
                      description: UID of the node.
                      type: string
                  required:
                  - at
                  - message
                  - name
                  - podsEvicted
                  - to
                  - uid
                  type: object
                type: array
            type: object
        required:
        - spec
        title: DrainPlan
        type: object
        x-kubernetes-validations:
        - message: "the plan has ended and its spec cannot change: delete the plan and create a new one"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.finishedAt) || self.spec == oldSelf.spec"
        - message: "the plan has started, so preflightOnly is too late: to suspend the plan, set suspend: true"
          rule: "!has(self.spec.preflightOnly) || !self.spec.preflightOnly || (has(oldSelf.spec.preflightOnly) && oldSelf.spec.preflightOnly) || !has(oldSelf.status) || !has(oldSelf.status.startedAt)"
    served: true
    storage: true
    subresources:
      status: {}
