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
    - jsonPath: .status.phase
      name: Phase
      type: string
    - description: Nodes that are done, of all nodes of the plan
      jsonPath: .status.progress
      name: Nodes
      type: string
    - description: Pods that cannot be evicted now
      jsonPath: .status.podCounts.waiting
      name: Waiting
      type: integer
    - description: PodDisruptionBudgets or reasons that these pods wait on
      jsonPath: .status.blockedOn
      name: Blocked On
      type: string
    - description: When the plan will end if nothing changes
      jsonPath: .status.expectedEnd
      name: ETA
      type: string
    - description: Why the next node does not start
      jsonPath: .status.waitingFor.reason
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
          Drains nodes for maintenance, and reports for each waiting pod which
          PodDisruptionBudget it waits on and why.
        properties:
          spec:
            description: Which nodes to drain, when, how fast, and what happens to them afterwards.
            properties:
              afterDrain:
                description: What happens to a node when it is empty.
                properties:
                  awaitNodePods:
                    description: |-
                      After a reboot, an upgrade or a release, wait until the DaemonSet pods and static pods that were Ready before are Ready
                      again, and until the node has its extended resources again, such as nvidia.com/gpu. Default: true.
                    type: boolean
                  awaitVolumesDetached:
                    description: |-
                      Wait until the node's volumes are detached before it counts as empty. Volumes of pods that stay on the node are
                      ignored. Default: true.
                    type: boolean
                  kubeletVersion:
                    description: |-
                      With waitFor: Upgrade, the version that each kubelet must have, such as v1.35.2. Without a suffix such as +k3s1 it matches any
                      suffix. A node that has this version, or a newer one, is done without a drain. No default.
                    maxLength: 63
                    type: string
                  leaveLoadBalancers:
                    description: |-
                      Take the empty node out of external load balancers, and begin its maintenance after this time. The node has the label
                      node.kubernetes.io/exclude-from-external-load-balancers until its maintenance ends. No default.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: >-
                        must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or
                        1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: must be a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  then:
                    description: |-
                      What to do with the node at the end. Required with waitFor: Nothing; otherwise the default is Uncordon.

                      Possible enum values:
                       - `KeepCordoned`: Leave the node cordoned. The annotation drainplan.dev/kept-cordoned names the plan.
                       - `Uncordon`: Uncordon the node, unless it was cordoned before the plan started it.
                    enum:
                    - KeepCordoned
                    - Uncordon
                    type: string
                  waitFor:
                    description: |-
                      The maintenance to wait for on each empty node. During maintenance the node has the label
                      drainplan.dev/state=drained. Default: Nothing.

                      Possible enum values:
                       - `Nothing`: No maintenance; a node is done when it is empty.
                       - `Release`: Wait until somebody annotates the node with drainplan.dev/release=PLAN.
                       - `Reboot`: Wait until the node has a new boot ID and is Ready.
                       - `Upgrade`: Wait until the kubelet has afterDrain.kubeletVersion, or without that field any other version, and the node is Ready.
                       - `Deletion`: Wait until the Node object is deleted.
                    enum:
                    - Nothing
                    - Release
                    - Reboot
                    - Upgrade
                    - Deletion
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "afterDrain.leaveLoadBalancers applies before a maintenance: set afterDrain.waitFor"
                  rule: "!has(self.leaveLoadBalancers) || (has(self.waitFor) && self.waitFor != 'Nothing')"
                - message: "afterDrain.kubeletVersion is the end of an upgrade: set afterDrain.waitFor: Upgrade"
                  rule: "!has(self.kubeletVersion) || (has(self.waitFor) && self.waitFor == 'Upgrade')"
                - message: "afterDrain.kubeletVersion must be a whole version: write it like v1.35.2 or v1.35.2+k3s1"
                  rule: "!has(self.kubeletVersion) || self.kubeletVersion.matches('^v?[0-9]{1,9}[.][0-9]{1,9}[.][0-9]{1,9}([-+][-+.0-9A-Za-z]+)?$')"
              checks:
                description: "Conditions on objects and on Prometheus that must hold before each node, and after the last one. Default: none."
                items:
                  description: A condition that must hold before each node, and after the last one.
                  properties:
                    expression:
                      description: >-
                        A CEL expression that must be true for each object, such as object.status.phase
                        == 'Ready'.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    for:
                      description: "How long the check must have passed, counted from the uncordon of the last node at the earliest. Default: 2m."
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or
                          0s for none
                        rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    name:
                      description: "Name of the check in messages: lower-case letters, digits and dashes."
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    objects:
                      description: >-
                        The objects that expression must hold for. Without any such object the check
                        does not pass.
                      properties:
                        apiVersion:
                          description: API group and version of the objects, such as ceph.rook.io/v1.
                          maxLength: 317
                          pattern: ^([a-z0-9][-a-z0-9.]*/)?[a-z][-a-z0-9]*$
                          type: string
                        kind:
                          description: Kind of the objects, such as CephCluster.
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
                          description: "Labels of the objects. Default: any labels."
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
                                    description: Values to compare with; none for Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                      x-kubernetes-validations:
                                      - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                        rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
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
                      description: >-
                        A PromQL query whose result must be empty. The controller needs the flag
                        --prometheus-url.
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
                  Periods in which no node is started and no pod is evicted, also when a window
                  is open.
                items:
                  description: A period without maintenance, such as a freeze over the holidays.
                  properties:
                    end:
                      description: When the exclusion ends. This instant is no longer excluded.
                      format: date-time
                      type: string
                    start:
                      description: When the exclusion begins.
                      format: date-time
                      type: string
                  required:
                  - end
                  - start
                  type: object
                  x-kubernetes-validations:
                  - message: the end of an exclusion must be after its start
                    rule: self.start < self.end
                  - message: an exclusion must be between the years 1000 and 9999
                    rule: >-
                      self.end < timestamp('9999-01-01T00:00:00Z') && self.start >
                      timestamp('1000-01-01T00:00:00Z')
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
                type: object
              jobs:
                description: Jobs that prepare, maintain and test each node. Needs manifests/components/jobs.
                properties:
                  afterReturn:
                    description: |-
                      Runs when the node is back, before the uncordon. It also follows each beforeDrain whose node is given up. If it fails,
                      the plan ends. No default.
                    maxLength: 52
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  beforeDrain:
                    description: >-
                      Runs before the cordon, within timeouts.node. If it fails, the node fails. No
                      default.
                    maxLength: 52
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  maintenance:
                    description: >-
                      Runs when the node is empty, within timeouts.maintenance. If it fails, the plan
                      ends. No default.
                    maxLength: 52
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                type: object
              maxFailedNodes:
                description: |-
                  How many nodes may fail: a number, or a percentage of the selected nodes, rounded down. One more failed node ends
                  the plan at once. A node whose maintenance fails always ends the plan. Default: 100%.
                maxLength: 4
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                  rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
              nodes:
                description: "The nodes to drain: set either selector or names."
                properties:
                  maxSignalled:
                    description: |-
                      Start no node while more of the selected nodes have a condition or a taint of nodes.when, or are kept out: the detector may be
                      wrong. A number, or a percentage, rounded up. Default: 20%.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  names:
                    description: Names of the nodes. They are drained in this order.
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
                    description: Labels of the nodes. They are drained in the order of their names.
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
                              description: Values to compare with; none for Exists and DoesNotExist.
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
                    description: "Of these nodes, take only those with one of these conditions, taints or labels. Default: take all of them."
                    items:
                      description: A condition, a taint or a label that says that a node needs the plan.
                      properties:
                        condition:
                          description: Type of a node condition, such as KernelDeadlock.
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
                          description: "How long the controller must have seen the signal without a break. Default: 5m for a condition or a taint, and 0s for a label."
                          maxLength: 20
                          type: string
                          x-kubernetes-validations:
                          - message: >-
                              must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or
                              0s for none
                            rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                        label:
                          description: Key of a label.
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname"
                            rule: >-
                              self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                        status:
                          description: "The status of the condition that counts: \"True\", \"False\" or \"Unknown\", in quotes. Default: \"True\"."
                          maxLength: 7
                          type: string
                        taint:
                          description: Key of a taint, with any effect.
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
                      - message: "no eviction ends on a node that is not Ready, so a plan cannot repair it: see docs/pod-gc.md"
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
                      What to do with a node that somebody else has cordoned, and may be repairing. Default: Drain; Skip with repeat: WhenNeeded.

                      Possible enum values:
                       - `Drain`: Take it like the other nodes. It stays cordoned afterwards. A plan with maintenance warns.
                       - `Skip`: Leave it alone. It is Skipped if it is still cordoned when all other nodes have ended.
                    enum:
                    - Drain
                    - Skip
                    type: string
                  whenNone:
                    description: |-
                      What to do if the selector matches no node. Default: Stall.

                      Possible enum values:
                       - `Stall`: Wait until it matches one. The condition Stalled is True meanwhile.
                       - `Complete`: Complete the plan, or its present run.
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
                - message: "nodes.maxSignalled counts the nodes with a condition or a taint of nodes.when: set one"
                  rule: "!has(self.maxSignalled) || (has(self.when) && self.when.exists(signal, !has(signal.label)))"
              onNodeTimeout:
                description: |-
                  What to do with a node that is not empty at its deadline. Its phase is Failed either way. Default: Uncordon;
                  KeepCordoned with pods.whenBlocked: EvictOthers, which is meant for a machine that is failing.

                  Possible enum values:
                   - `Uncordon`: Uncordon the node, unless it was cordoned before the plan started it.
                   - `KeepCordoned`: Leave the node cordoned.
                   - `DeletePods`: The last resort: delete the pods that are still there, whatever their PodDisruptionBudgets say, and uncordon the node if that does not help either. Only in namespaces with the label drainplan.dev/allow-delete=true, and never pods that the plan does not evict. Needs manifests/components/delete-pods.
                   - `Return`: Deprecated name of Uncordon.
                   - `Keep`: Deprecated name of KeepCordoned.
                enum:
                - Uncordon
                - KeepCordoned
                - DeletePods
                - Return
                - Keep
                type: string
              onWindowEnd:
                description: |-
                  What to do with nodes that are being drained when a window ends or an exclusion begins. Default: Uncordon.

                  Possible enum values:
                   - `Uncordon`: Uncordon them, and start them again in the next window.
                   - `Finish`: Go on until they are done, and start no other node.
                   - `Return`: Deprecated name of Uncordon.
                enum:
                - Uncordon
                - Finish
                - Return
                type: string
              pace:
                description: >-
                  How many nodes to drain at once, and what to wait for before the next node is
                  started.
                properties:
                  allowControlPlaneOutage:
                    description: |-
                      Take the only control-plane node, or one of only two etcd members, although the API server is down during its
                      maintenance. Default: false.
                    type: boolean
                  awaitCapacity:
                    description: |-
                      Start no node while its pods would find no room, but will when the nodes in progress are back. So maxConcurrentNodes
                      is only a ceiling. Default: false; with order: Fastest it is true.
                    type: boolean
                  awaitReplacements:
                    description: |-
                      Start no node while a Deployment or another owner of pods that the plan evicted has fewer available pods than before.
                      A pod is available when it has been Ready for minReadySeconds. Default: true.
                    type: boolean
                  canary:
                    description: >-
                      Nodes that go first and alone. The others start when these have stayed well for
                      a time. No default.
                    properties:
                      nodes:
                        description: "How many nodes go first. Default: 1."
                        format: int32
                        maximum: 50.0
                        minimum: 1.0
                        type: integer
                      soak:
                        description: "How long they must stay Ready with their DaemonSet pods and static pods, without a restart. Default: 1h."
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
                      How many nodes may be in progress at once: a number, or a percentage of the selected nodes, rounded down and at
                      least 1. More than 200 counts as 200, with a warning. Default: 1.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  maxUnhealthyNodes:
                    description: |-
                      Start no node while more nodes of the cluster than this are unhealthy: not Ready, or with memory, disk or PID
                      pressure. A number, or a percentage of all nodes, rounded up. Default: 10%.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  order:
                    description: |-
                      Which node is next. Default: ByName.

                      Possible enum values:
                       - `ByName`: In the order of nodes.names, or of the names that the selector matches.
                       - `Fastest`: The node that its budgets let become empty soonest. A replacement that starts as usual holds back only its own owner.
                    enum:
                    - ByName
                    - Fastest
                    type: string
                  soak:
                    description: |-
                      Minimum time between the end of a node that is done and the start of the next node. Default: 0s; 10m if nodes.when has a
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
                      Key of a node label, such as topology.kubernetes.io/zone. All nodes with one value are finished before nodes with
                      the next value are started. No default.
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
                      Whether a node waits with its maintenance while a PodDisruptionBudget over DaemonSet pods does not allow one more of
                      these pods to be down. Default: Honor.

                      Possible enum values:
                       - `Honor`: Take only as many nodes as these budgets allow.
                       - `Ignore`: Take nodes whatever these budgets say.
                    enum:
                    - Honor
                    - Ignore
                    type: string
                  emptyDir:
                    description: |-
                      Whether to evict pods with emptyDir volumes. An eviction deletes the data in these volumes. Default: Refuse.

                      Possible enum values:
                       - `Refuse`: Do not evict them.
                       - `Evict`: Evict them.
                       - `IfMarkedSafe`: Evict a pod if cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes lists all its emptyDir volumes, or if cluster-autoscaler.kubernetes.io/safe-to-evict is true.
                    enum:
                    - Refuse
                    - Evict
                    - IfMarkedSafe
                    type: string
                  gracePeriodSeconds:
                    description: Grace period for all evicted pods, instead of their own. No default.
                    format: int64
                    minimum: 1.0
                    type: integer
                  protected:
                    description: |-
                      Whether to honor the annotations that ask not to evict a pod: karpenter.sh/do-not-disrupt and
                      cluster-autoscaler.kubernetes.io/safe-to-evict=false. Default: Honor.

                      Possible enum values:
                       - `Honor`: Do not evict pods with such an annotation.
                       - `Ignore`: Evict them like other pods.
                    enum:
                    - Honor
                    - Ignore
                    type: string
                  rules:
                    description: |-
                      What to do with which pods. The first rule that matches a pod applies. Without such a rule the pod's label
                      cluster.x-k8s.io/drain applies, if its value is skip or wait-completed.
                    items:
                      description: What to do with the pods that match.
                      properties:
                        action:
                          description: |-
                            What to do with these pods.

                            Possible enum values:
                             - `Evict`: Evict them.
                             - `Skip`: Ignore them. They stay on the node, and the node counts as empty without them.
                             - `AwaitCompletion`: Wait until they have finished, instead of evicting them.
                             - `AwaitOperator`: If their PodDisruptionBudget never allows an eviction, cordon the node and wait until their operator has moved them, for timeouts.operator at most. Otherwise evict them.
                          enum:
                          - Evict
                          - Skip
                          - AwaitCompletion
                          - AwaitOperator
                          type: string
                        atMost:
                          description: |-
                            With AwaitCompletion, how long to wait from the start of the node. Then the pods are evicted, as their PodDisruptionBudgets
                            allow. It must be shorter than timeouts.node. No default.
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
                          description: "Labels of the pods' namespaces. Default: all namespaces."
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
                                    description: Values to compare with; none for Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                      x-kubernetes-validations:
                                      - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                        rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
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
                          description: "Pods with a lower order are evicted from a node before pods with a higher order. Default: 0."
                          format: int32
                          maximum: 1000.0
                          minimum: -1000.0
                          type: integer
                        podSelector:
                          description: "Labels of the pods. Default: all pods."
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
                                    description: Values to compare with; none for Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                      x-kubernetes-validations:
                                      - message: "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers"
                                        rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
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
                      - action
                      type: object
                      x-kubernetes-validations:
                      - message: "atMost limits the wait for a pod to finish: set action: AwaitCompletion"
                        rule: "!has(self.atMost) || self.action == 'AwaitCompletion'"
                    maxItems: 50
                    type: array
                  surge:
                    description: |-
                      Whether to move pods of a Deployment without an eviction when their PodDisruptionBudget can never allow one: the
                      Deployment runs an extra replica until the new pod is Ready. Needs manifests/components/surge. Default: Never.

                      Possible enum values:
                       - `Never`: Do not change any Deployment.
                       - `WhenBlocked`: Add one replica for a while when the budget of a pod can never allow its eviction. Deployments that never run more pods than they want, such as those with strategy Recreate, are left alone.
                       - `Singletons`: The same, and also for Deployments with one replica that no budget selects.
                    enum:
                    - Never
                    - WhenBlocked
                    - Singletons
                    type: string
                  unbudgeted:
                    description: |-
                      How to evict pods that no PodDisruptionBudget selects. Default: AllAtOnce.

                      Possible enum values:
                       - `AllAtOnce`: Evict them all at once.
                       - `OneAtATime`: Evict one pod of an owner at a time, each when the replacement of the previous one is Ready.
                    enum:
                    - AllAtOnce
                    - OneAtATime
                    type: string
                  unbudgetedWait:
                    description: "With unbudgeted: OneAtATime, how long to wait for a replacement to be Ready before the next eviction. Default: 2m."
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
                      Whether to evict pods without a controller. Nothing creates such pods again. Default: Refuse.

                      Possible enum values:
                       - `Refuse`: Do not evict them.
                       - `Evict`: Evict them.
                    enum:
                    - Refuse
                    - Evict
                    type: string
                  whenBlocked:
                    description: |-
                      What to do with a node that has a pod which can never be evicted. Default: SkipNode.

                      Possible enum values:
                       - `SkipNode`: Do not touch the node.
                       - `EvictOthers`: Cordon the node and evict its other pods. Meant for a machine that is failing.
                    enum:
                    - SkipNode
                    - EvictOthers
                    type: string
                type: object
              preflightOnly:
                description: |-
                  Check all nodes and their pods, write the result to the status, and change nothing else. Set it to false to start
                  the drain. Default: false.
                type: boolean
              repeat:
                description: |-
                  How often the plan runs. Default: Once.

                  Possible enum values:
                   - `Once`: Run once; then the plan has ended.
                   - `EachWindow`: Start a new run each time a window opens, if the previous run has ended.
                   - `WhenNeeded`: Start a run whenever a node needs the plan, as nodes.when and afterDrain.kubeletVersion say, and a window is open.
                enum:
                - Once
                - EachWindow
                - WhenNeeded
                type: string
              suspend:
                description: "While true, no node is started and no pod is evicted. Deadlines of nodes in progress still apply. Default: false."
                type: boolean
              timeouts:
                description: How long nodes, operators, maintenance and the whole plan may take.
                properties:
                  checks:
                    description: "How long the plan may wait for its checks before a node, or after the last one. Then it fails. Default: 1h."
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
                  idle:
                    description: |-
                      How long the plan may idle, with no node in progress and none that can be started, before its pending nodes fail. Default: the
                      value of timeouts.node.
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
                    description: |-
                      Time from when a node is empty until its maintenance must have ended, as afterDrain.waitFor defines it. Default:
                      1h.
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
                    description: "Time from a node's start until the node must be empty. Default: 15m."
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
                      How long operators that move their own pods may take to react to a node's cordon. Without a reaction the node is
                      uncordoned. Default: 5m.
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
                    description: Time from the plan's start until the plan must have ended. No default.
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
                    description: "With onNodeTimeout: DeletePods, time from the node's deadline until its deleted pods must be gone. Default: 10m."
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
                - message: "timeouts.handOff is the deprecated name of timeouts.maintenance: set only timeouts.maintenance"
                  rule: "!(has(self.maintenance) && has(self.handOff))"
              windows:
                description: "When nodes may be started and pods evicted. Default: at any time."
                items:
                  description: A maintenance window that opens on a schedule.
                  properties:
                    duration:
                      description: >-
                        How long the window stays open, in elapsed time, also when clocks change
                        meanwhile.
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
                        When the window opens: five cron fields as in a CronJob (minute, hour, day of month, month, day of week), such
                        as 0 22 * * SAT. SAT#1 is the first Saturday of the month, and SAT#L the last one.
                      maxLength: 100
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          must be five cron fields (minute, hour, day of month, month, day of week), such
                          as 0 22 * * SAT
                        rule: self.matches('^\\s*([0-9A-Za-z*/,?-]+\\s+){4}[0-9A-Za-z*/,?#-]+\\s*$')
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
            - message: "handOff is the deprecated name of afterDrain: set only afterDrain"
              rule: "!(has(self.afterDrain) && has(self.handOff))"
            - message: "handOff.then is required: set KeepCordoned or Uncordon"
              rule: "!has(self.handOff) || has(self.handOff.then) || (has(self.handOff.until) && self.handOff.until != 'Drained')"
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
            - message: "atMost of a rule is a part of timeouts.node, and the eviction follows it: set a longer timeouts.node"
              rule: "!has(self.pods) || !has(self.pods.rules) || self.pods.rules.all(r, !has(r.atMost) || !r.atMost.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(r.atMost) < (has(self.timeouts) && has(self.timeouts.node) && self.timeouts.node.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') ? duration(self.timeouts.node) : duration('15m')))"
            - message: "repeat: EachWindow needs windows"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || (has(self.windows) && size(self.windows) > 0)"
            - message: "repeat: EachWindow drains the same nodes in each run: set afterDrain.then: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.afterDrain) && has(self.afterDrain.then) && self.afterDrain.then == 'KeepCordoned')"
            - message: "repeat: EachWindow drains the same nodes in each run: set handOff.then: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.handOff) && has(self.handOff.then) && self.handOff.then == 'KeepCordoned')"
            - message: "repeat: EachWindow drains the same nodes in each run: set onNodeTimeout: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.onNodeTimeout) && self.onNodeTimeout in ['KeepCordoned', 'Keep'])"
            - message: "repeat: WhenNeeded must know which nodes need the plan: set nodes.when or afterDrain.kubeletVersion"
              rule: "!has(self.repeat) || self.repeat != 'WhenNeeded' || (has(self.nodes.when) && size(self.nodes.when) > 0) || (has(self.afterDrain) && has(self.afterDrain.kubeletVersion))"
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
                description: >-
                  Since when only checks keep the plan from going on. timeouts.checks counts from
                  then.
                format: date-time
                type: string
              awaitingTurnSince:
                description: |-
                  Internal: since when only checks, or plans that share one, keep the plan from going on. Of plans that share a check, the one that
                  has waited longest goes first.
                format: date-time
                type: string
              blockedOn:
                description: |-
                  PodDisruptionBudgets that pods wait on, such as shop/web +2: this one and two others. A reason such as LocalData stands
                  first if it is worse, and so does a check that holds the plan.
                type: string
              budgets:
                description: PodDisruptionBudgets that select waiting pods, with recomputed numbers.
                items:
                  description: A PodDisruptionBudget that selects waiting pods.
                  properties:
                    currentHealthy:
                      description: Pods that are healthy now.
                      format: int32
                      type: integer
                    desiredHealthy:
                      description: Pods that must stay healthy.
                      format: int32
                      type: integer
                    disruptionsAllowed:
                      description: Evictions that the budget allows now.
                      format: int32
                      type: integer
                    expectedPods:
                      description: Pods that the budget expects.
                      format: int32
                      type: integer
                    name:
                      description: Name of the budget.
                      type: string
                    namespace:
                      description: Namespace of the budget.
                      type: string
                    reported:
                      description: Numbers in the budget's own status, if they differ.
                      properties:
                        currentHealthy:
                          description: Pods that are healthy now.
                          format: int32
                          type: integer
                        desiredHealthy:
                          description: Pods that must stay healthy.
                          format: int32
                          type: integer
                        disruptionsAllowed:
                          description: Evictions that the budget allows now.
                          format: int32
                          type: integer
                        expectedPods:
                          description: Pods that the budget expects.
                          format: int32
                          type: integer
                      required:
                      - currentHealthy
                      - desiredHealthy
                      - disruptionsAllowed
                      - expectedPods
                      type: object
                    waitingPods:
                      description: Number of pods of the plan that wait on the budget.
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
                      description: The result as a sentence. It names objects, and never their values.
                      type: string
                    name:
                      description: Name of the check.
                      type: string
                    result:
                      description: |-
                        The result. Only Passing lets a plan go on.

                        Possible enum values:
                         - `Passing`: The expression is true for all objects, or the query returns nothing.
                         - `Failing`: The expression is not true for an object, or the query returns something.
                         - `NoObjects`: No object matches, or the cluster has no such kind.
                         - `Forbidden`: The controller may not list the objects, or Prometheus refuses it.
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
                description: "Internal: from when on the results of checks count: the uncordon of the last node."
                format: date-time
                type: string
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
                description: "Internal: number of control-plane nodes when the run started. No member is started while there are fewer."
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
                        handedOff: 0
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
                         - `Invalid`: The spec cannot be followed. The message of the condition Ready says what to correct.
                         - `NoNodes`: The plan selects no node.
                         - `Pending`: The plan has not started yet.
                         - `Checked`: All nodes were checked, with preflightOnly. The condition PreflightPassed has the result.
                         - `Scheduled`: The plan waits for a window, and no node is in progress.
                         - `Running`: Nodes are being drained or in maintenance.
                         - `Suspended`: spec.suspend is true.
                         - `Completed`: All nodes are done.
                         - `Failed`: The plan has ended, and some nodes were not drained, or its checks did not pass in time.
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
                  required:
                  - finishedAt
                  - phase
                  - run
                  type: object
                type: array
              expectedEnd:
                description: |-
                  When the plan will end if nothing changes. A simulation on a copy of the cluster says so, and is repeated while the plan runs; absent in clusters
                  with more than 30,000 pods. `kubectl drainplan forecast` says more.
                format: date-time
                type: string
              finishedAt:
                description: When the plan ended. Never set in a plan that repeats.
                format: date-time
                type: string
              idleSince:
                description: Since when no node is in progress and none can be started.
                format: date-time
                type: string
              jobAttempts:
                description: "Internal: number of starts of nodes that have had Jobs, in all runs."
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
                      description: "Internal: number of the start of a node that the Job belongs to. All starts of a plan are counted."
                      format: int32
                      type: integer
                    complete:
                      description: "Whether the Job has succeeded with the termination message \"complete\": its update needs no reboot and no upgrade."
                      type: boolean
                    deadline:
                      description: When the Job must have ended. After that it is deleted.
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
                    phase:
                      description: |-
                        Phase of the Job.

                        Possible enum values:
                         - `Pending`: The Job has not been started.
                         - `Running`: The Job has been started.
                         - `Succeeded`: The Job has succeeded.
                         - `Interrupted`: A signal or a shutdown ended the Job. That counts as a success if the awaited reboot or upgrade follows.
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
                         - `BeforeDrain`: Before the cordon.
                         - `Maintenance`: When the node is empty.
                         - `AfterReturn`: When the node is back, or was given up.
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
                      description: "Internal: with beforeDrain: name of the CronJob that undoes it. It counts even if jobs.afterReturn is removed from the spec."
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
                description: Last run that has ended. Only in a plan that repeats.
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
                      handedOff: 0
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
                       - `Invalid`: The spec cannot be followed. The message of the condition Ready says what to correct.
                       - `NoNodes`: The plan selects no node.
                       - `Pending`: The plan has not started yet.
                       - `Checked`: All nodes were checked, with preflightOnly. The condition PreflightPassed has the result.
                       - `Scheduled`: The plan waits for a window, and no node is in progress.
                       - `Running`: Nodes are being drained or in maintenance.
                       - `Suspended`: spec.suspend is true.
                       - `Completed`: All nodes are done.
                       - `Failed`: The plan has ended, and some nodes were not drained, or its checks did not pass in time.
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
                required:
                - finishedAt
                - phase
                - run
                type: object
              lostCanaries:
                description: >-
                  Names of the canaries that were deleted before they had passed. After three of
                  them no node is started.
                items:
                  type: string
                type: array
              maintained:
                description: "Internal: up to 100 nodes that a repeating plan has maintained within the last 24 hours."
                items:
                  description: A node that a repeating plan has maintained within the last 24 hours.
                  properties:
                    at:
                      description: When its last maintenance began.
                      format: date-time
                      type: string
                    before:
                      description: When the maintenance before that one began.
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
                description: >-
                  Names in spec.nodes.names without a node. The plan waits until they are
                  corrected or such nodes exist.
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
                description: >-
                  Owners of the pods that this plan evicts, until as many of their pods are
                  available as were Ready before.
                items:
                  description: >-
                    An owner of pods that the plan evicts. The status lists it before any of its
                    pods is evicted.
                  properties:
                    apiVersion:
                      description: API group and version of the owner.
                      type: string
                    budget:
                      description: PodDisruptionBudget that selects its pods.
                      type: string
                    budgetExpected:
                      description: >-
                        Number of pods that this budget expected before, if it is computed from the
                        scale of the owners.
                      format: int32
                      type: integer
                    controlled:
                      description: "Internal: whether the owner is a StatefulSet that has a controller. That controller may delete it and create it again."
                      type: boolean
                    evicted:
                      default: 0
                      description: Number of its pods that the plan has evicted.
                      format: int32
                      type: integer
                    goneSince:
                      description: "Internal: since when the owner is deleted. The plan waits for another one with its name."
                      format: date-time
                      type: string
                    kind:
                      description: "Kind of the owner: a Deployment rather than its ReplicaSets."
                      type: string
                    name:
                      description: Name of the owner.
                      type: string
                    namespace:
                      description: Namespace of the owner.
                      type: string
                    readyBefore:
                      default: 0
                      description: Number of its pods that were Ready before the plan evicted any.
                      format: int32
                      type: integer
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
                description: "The nodes that need the plan. Only with nodes.when or repeat: WhenNeeded."
                properties:
                  keptOut:
                    default: 0
                    description: >-
                      Number of nodes that the plan keeps cordoned until somebody uncordons or
                      deletes them.
                    format: int32
                    type: integer
                  needed:
                    default: 0
                    description: >-
                      Number of nodes that need the plan, without those that are kept out and those
                      whose signal is still being observed.
                    format: int32
                    type: integer
                  nodes:
                    description: >-
                      Up to 100 nodes that need the plan, are kept out, or have a signal that is
                      being observed.
                    items:
                      description: A node that needs the plan, or that the plan keeps out.
                      properties:
                        cause:
                          description: >-
                            The entry of nodes.when that the node matches, or the version of its kubelet. A
                            node that is kept out may have neither.
                          type: string
                        name:
                          description: Name of the node.
                          type: string
                        since:
                          description: Since when the controller sees this cause, or keeps the node out.
                          format: date-time
                          type: string
                        state:
                          description: |-
                            What the plan does about the node.

                            Possible enum values:
                             - `InProgress`: The plan drains or maintains the node now.
                             - `Due`: The node is taken in its turn.
                             - `Observed`: The signal has not held for long enough.
                             - `AwaitingRetry`: The last drain has failed, or the last maintenance has not ended the need. The node is tried again later.
                             - `UncordonedByHand`: Somebody has uncordoned the node, and the plan respects that.
                             - `CordonedByOther`: Somebody else has cordoned the node.
                             - `NotReady`: The node is not Ready, so no eviction would end on it.
                             - `KeptOut`: The plan keeps the node cordoned until somebody uncordons or deletes it.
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
                          description: When the node may be taken, if only time is missing.
                          format: date-time
                          type: string
                      required:
                      - name
                      - since
                      - state
                      type: object
                    type: array
                  oldestSince:
                    description: Since when the first of these nodes needs the plan.
                    format: date-time
                    type: string
                  recordedRun:
                    description: "Internal: the last run whose results are all stored on its nodes."
                    format: int32
                    type: integer
                  signalled:
                    default: 0
                    description: Number of nodes that count for nodes.maxSignalled.
                    format: int32
                    type: integer
                  unlistedSince:
                    description: "Internal: since when nodes need the plan that are not listed in nodes."
                    format: date-time
                    type: string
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
                description: |-
                  All nodes in progress, and up to 100 others: nodes that have ended, and pending nodes that are blocked or claimed by
                  another plan or tool.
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
                      description: "Internal: since when only these operators are awaited. timeouts.operator counts from then."
                      format: date-time
                      type: string
                    awaitingRoom:
                      description: "Internal: PodDisruptionBudgets whose pods leave this node first, because the other nodes have too little room. At most 10, such as shop/db."
                      items:
                        type: string
                      type: array
                    bootID:
                      description: Boot ID of the node when its maintenance began.
                      type: string
                    canary:
                      description: |-
                        Present if the node is a canary (pace.canary).

                        Possible enum values:
                         - `Observed`: The other nodes wait for this one.
                         - `Passed`: The node has stayed well for pace.canary.soak.
                      enum:
                      - Observed
                      - Passed
                      type: string
                    deadline:
                      description: >-
                        When the node must be empty or, during maintenance, when the maintenance must
                        have ended.
                      format: date-time
                      type: string
                    deletingSince:
                      description: |-
                        Since when the pods are deleted that were left at the deadline (onNodeTimeout: DeletePods). timeouts.termination counts from
                        then.
                      format: date-time
                      type: string
                    drainedAt:
                      description: When the node was empty. Its maintenance begins then.
                      format: date-time
                      type: string
                    emptySince:
                      description: "Internal: since when the node has no pods, and waits until such replacements are on other nodes."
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
                      description: The longest of the waits that have ended since the node was started.
                      properties:
                        budget:
                          description: The PodDisruptionBudget that the pod waited on, such as shop/web.
                          type: string
                        reason:
                          description: The reason of the pod or the node. docs/reasons.md lists all reasons.
                          type: string
                        seconds:
                          description: The time in seconds.
                          format: int64
                          type: integer
                      required:
                      - reason
                      - seconds
                      type: object
                    maintenance:
                      description: The course of the maintenance.
                      properties:
                        checksum:
                          description: "Internal: checksum of these pods at that time. It changes with each restart."
                          format: int64
                          type: integer
                        devices:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: "Internal: the extended resources that were allocatable when the maintenance began, such as nvidia.com/gpu, with their amounts."
                          type: object
                        excludedSince:
                          description: "Internal: since when the node is excluded from load balancers (afterDrain.leaveLoadBalancers)."
                          format: date-time
                          type: string
                        leftCordoned:
                          description: >-
                            Whether the node was left cordoned because it was not back. If it is
                            schedulable now, somebody has uncordoned it.
                          type: boolean
                        nodePods:
                          additionalProperties:
                            type: string
                          description: |-
                            Internal: DaemonSet pods and static pods that were Ready when the maintenance began. The key is NAMESPACE/daemonset/NAME or
                            NAMESPACE/pod/NAME. The value identifies the containers that ran then.
                          type: object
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
                          description: Name of the new node that took the place of this deleted one.
                          type: string
                        signalReturned:
                          description: >-
                            Whether the node gets no maintenance and stays cordoned, because its condition
                            or taint has come back after the last one.
                          type: boolean
                        targetVersion:
                          description: "Internal: afterDrain.kubeletVersion when the upgrade began. A standing plan accepts it also after a change of the spec."
                          type: string
                        uncordonedEarly:
                          description: >-
                            Whether the node is uncordoned before these pods are Ready, because evicted
                            pods find no other node.
                          type: boolean
                        wellSince:
                          description: "Internal: since when the node and these pods are Ready without a restart."
                          format: date-time
                          type: string
                      type: object
                    message:
                      description: Why the node is in this phase, as a sentence.
                      type: string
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
                         - `Draining`: The node is cordoned and its pods are being evicted.
                         - `Maintenance`: The node is empty, and the plan waits for its maintenance.
                         - `Done`: The node was drained and, if the plan waits for it, maintained. Or it had afterDrain.kubeletVersion already.
                         - `Failed`: The node was not drained, or its maintenance did not end in time. The reason says why.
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
                        Number of pods that the plan has removed from the node so far: evicted, moved with an extra replica, or deleted at the deadline.
                        Includes those that are still terminating.
                      format: int32
                      type: integer
                    podsLeft:
                      description: >-
                        Number of pods that still have to leave the node, including waiting and
                        terminating pods.
                      format: int32
                      type: integer
                    podsTerminating:
                      description: Number of these pods that are terminating.
                      format: int32
                      type: integer
                    reason:
                      description: Why the node is in this phase, as one word. docs/reasons.md lists all reasons.
                      pattern: ^[A-Z][A-Za-z]{0,63}$
                      type: string
                    reasonSince:
                      description: Since when a node in progress has this reason.
                      format: date-time
                      type: string
                    returned:
                      description: "Internal: pods that were created again on this node although it was cordoned, at most two of an owner."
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
                      description: >-
                        The step that a node in progress has reached, such as Evicting or
                        AwaitingReboot. docs/node-life.md lists all stages.
                      pattern: ^[A-Z][A-Za-z]{0,63}$
                      type: string
                    startedAt:
                      description: When the node was started.
                      format: date-time
                      type: string
                    timesUnanswered:
                      description: "Internal: how often the node was uncordoned before, because an operator did not move its pod."
                      format: int32
                      type: integer
                    tolerating:
                      description: "Internal: pods of this node that tolerate the cordon, at most 20 and mostly one of an owner. Their replacements may come back."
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
                            description: Why the pod waits, as one word. docs/reasons.md lists all reasons.
                            pattern: ^[A-Z][A-Za-z]{0,63}$
                            type: string
                          remedy:
                            description: "What to change: the end of the message. Absent if the status would be too large."
                            type: string
                          remedyKind:
                            description: |-
                              What the remedy asks for first.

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
              observedGeneration:
                description: Generation of the spec that this status describes.
                format: int64
                type: integer
              phase:
                description: |-
                  Summary for people. Programs should read the conditions.

                  Possible enum values:
                   - `Invalid`: The spec cannot be followed. The message of the condition Ready says what to correct.
                   - `NoNodes`: The plan selects no node.
                   - `Pending`: The plan has not started yet.
                   - `Checked`: All nodes were checked, with preflightOnly. The condition PreflightPassed has the result.
                   - `Scheduled`: The plan waits for a window, and no node is in progress.
                   - `Running`: Nodes are being drained or in maintenance.
                   - `Suspended`: spec.suspend is true.
                   - `Completed`: All nodes are done.
                   - `Failed`: The plan has ended, and some nodes were not drained, or its checks did not pass in time.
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
                      Pods that the plan has removed from their nodes: evicted, moved with an extra replica, or deleted at the deadline. Includes those
                      that are still terminating.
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
              preflightAt:
                description: "Internal: when all nodes were last checked. Only with preflightOnly and more than 50 nodes."
                format: date-time
                type: string
              progress:
                description: Nodes that are done, of all nodes of the plan, such as 5/12.
                type: string
              run:
                description: Number of the current run, counted from 1. Only in a plan that repeats.
                format: int32
                type: integer
              startedAt:
                description: "When the plan started: from then on it could start nodes."
                format: date-time
                type: string
              surges:
                description: |-
                  Deployments that run an extra replica until one of their pods has moved (pods.surge), or that were left alone after a
                  failed attempt.
                items:
                  description: >-
                    A Deployment that runs an extra replica until one of its pods has moved. The
                    status lists it before its scale is changed.
                  properties:
                    attempt:
                      default: 0
                      description: Number of the attempt, counted from 1.
                      format: int32
                      type: integer
                    failure:
                      description: |-
                        Why the pod was not moved. It is tried again after 5 minutes, three times in all, unless the Deployment has more
                        replicas than before. It is also tried again when the spec of the plan changes.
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
                      description: Number of replicas before. The Deployment gets this number back.
                      format: int32
                      type: integer
                    scaled:
                      description: "Whether the Deployment has run an extra replica. After a failed attempt: whether the replica is still to be taken back."
                      type: boolean
                    since:
                      description: >-
                        Since when the plan wants an extra replica or, after a failed attempt, when it
                        failed.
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
                      description: |-
                        UIDs of the pods that no operator has moved. The node is Blocked for a minute, unless they or their budgets change. Other
                        nodes that need the same operator are Blocked until these pods have moved.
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
                        How often this has happened to the node. After three times only a change of the
                        spec starts it again.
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
                description: Why the next pending node does not start. Absent when no node is pending.
                properties:
                  failsAt:
                    description: >-
                      When the pending nodes fail if none can start until then (timeouts.idle).
                      Present when the plan has idled for 30 s.
                    format: date-time
                    type: string
                  message:
                    description: The cause, as a sentence.
                    type: string
                  reason:
                    description: The cause, as one word, such as AwaitingSoak. docs/reasons.md lists all causes.
                    pattern: ^[A-Z][A-Za-z]{0,63}$
                    type: string
                  until:
                    description: When the wait ends if nothing goes wrong. Absent if that is not known.
                    format: date-time
                    type: string
                required:
                - message
                - reason
                type: object
              warnings:
                description: Risks that the run has taken, or that a preflight foresees; at most 10.
                items:
                  description: A risk that the plan takes in order to go on.
                  properties:
                    message:
                      description: The risk, as a sentence.
                      type: string
                    reason:
                      description: The kind of the risk, as one word. docs/reasons.md lists all of them.
                      type: string
                  required:
                  - message
                  - reason
                  type: object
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
                        Name of the older node. This node is not started while the older one is in
                        progress.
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
          rule: "!has(oldSelf.status) || !has(oldSelf.status.finishedAt) || ((has(self.spec.afterDrain) && has(self.spec.afterDrain.awaitNodePods) ? has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.awaitNodePods) && self.spec.afterDrain.awaitNodePods == oldSelf.spec.afterDrain.awaitNodePods : !(has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.awaitNodePods))) && (has(self.spec.handOff) && has(self.spec.handOff.awaitVolumesDetached) ? (self.spec.handOff.awaitVolumesDetached ? 'true' : 'false') : has(self.spec.afterDrain) && has(self.spec.afterDrain.awaitVolumesDetached) ? (self.spec.afterDrain.awaitVolumesDetached ? 'true' : 'false') : '') == (has(oldSelf.spec.handOff) && has(oldSelf.spec.handOff.awaitVolumesDetached) ? (oldSelf.spec.handOff.awaitVolumesDetached ? 'true' : 'false') : has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.awaitVolumesDetached) ? (oldSelf.spec.afterDrain.awaitVolumesDetached ? 'true' : 'false') : '') && (has(self.spec.afterDrain) && has(self.spec.afterDrain.kubeletVersion) ? has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.kubeletVersion) && self.spec.afterDrain.kubeletVersion == oldSelf.spec.afterDrain.kubeletVersion : !(has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.kubeletVersion))) && (has(self.spec.afterDrain) && has(self.spec.afterDrain.leaveLoadBalancers) ? has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.leaveLoadBalancers) && self.spec.afterDrain.leaveLoadBalancers == oldSelf.spec.afterDrain.leaveLoadBalancers : !(has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.leaveLoadBalancers))) && (has(self.spec.handOff) && has(self.spec.handOff.then) ? (self.spec.handOff.then) : has(self.spec.afterDrain) && has(self.spec.afterDrain.then) ? (self.spec.afterDrain.then) : '') == (has(oldSelf.spec.handOff) && has(oldSelf.spec.handOff.then) ? (oldSelf.spec.handOff.then) : has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.then) ? (oldSelf.spec.afterDrain.then) : '') && (has(self.spec.handOff) && has(self.spec.handOff.until) ? (self.spec.handOff.until == 'Deleted' ? 'Deletion' : self.spec.handOff.until == 'Upgraded' ? 'Upgrade' : self.spec.handOff.until == 'Rebooted' ? 'Reboot' : self.spec.handOff.until == 'Released' ? 'Release' : self.spec.handOff.until == 'Drained' ? 'Nothing' : self.spec.handOff.until) : has(self.spec.afterDrain) && has(self.spec.afterDrain.waitFor) ? (self.spec.afterDrain.waitFor) : '') == (has(oldSelf.spec.handOff) && has(oldSelf.spec.handOff.until) ? (oldSelf.spec.handOff.until == 'Deleted' ? 'Deletion' : oldSelf.spec.handOff.until == 'Upgraded' ? 'Upgrade' : oldSelf.spec.handOff.until == 'Rebooted' ? 'Reboot' : oldSelf.spec.handOff.until == 'Released' ? 'Release' : oldSelf.spec.handOff.until == 'Drained' ? 'Nothing' : oldSelf.spec.handOff.until) : has(oldSelf.spec.afterDrain) && has(oldSelf.spec.afterDrain.waitFor) ? (oldSelf.spec.afterDrain.waitFor) : '') && (has(self.spec.checks) ? has(oldSelf.spec.checks) && self.spec.checks == oldSelf.spec.checks : !(has(oldSelf.spec.checks))) && (has(self.spec.exclusions) ? has(oldSelf.spec.exclusions) && self.spec.exclusions == oldSelf.spec.exclusions : !(has(oldSelf.spec.exclusions))) && (has(self.spec.jobs) ? has(oldSelf.spec.jobs) && self.spec.jobs == oldSelf.spec.jobs : !(has(oldSelf.spec.jobs))) && (has(self.spec.maxFailedNodes) ? has(oldSelf.spec.maxFailedNodes) && self.spec.maxFailedNodes == oldSelf.spec.maxFailedNodes : !(has(oldSelf.spec.maxFailedNodes))) && (has(self.spec.nodes) ? has(oldSelf.spec.nodes) && self.spec.nodes == oldSelf.spec.nodes : !(has(oldSelf.spec.nodes))) && (has(self.spec.onNodeTimeout) ? (self.spec.onNodeTimeout == 'Keep' ? 'KeepCordoned' : self.spec.onNodeTimeout == 'Return' ? 'Uncordon' : self.spec.onNodeTimeout) : '') == (has(oldSelf.spec.onNodeTimeout) ? (oldSelf.spec.onNodeTimeout == 'Keep' ? 'KeepCordoned' : oldSelf.spec.onNodeTimeout == 'Return' ? 'Uncordon' : oldSelf.spec.onNodeTimeout) : '') && (has(self.spec.onWindowEnd) ? (self.spec.onWindowEnd == 'Return' ? 'Uncordon' : self.spec.onWindowEnd) : '') == (has(oldSelf.spec.onWindowEnd) ? (oldSelf.spec.onWindowEnd == 'Return' ? 'Uncordon' : oldSelf.spec.onWindowEnd) : '') && (has(self.spec.pace) ? has(oldSelf.spec.pace) && self.spec.pace == oldSelf.spec.pace : !(has(oldSelf.spec.pace))) && (has(self.spec.pods) ? has(oldSelf.spec.pods) && self.spec.pods == oldSelf.spec.pods : !(has(oldSelf.spec.pods))) && (has(self.spec.preflightOnly) ? has(oldSelf.spec.preflightOnly) && self.spec.preflightOnly == oldSelf.spec.preflightOnly : !(has(oldSelf.spec.preflightOnly))) && (has(self.spec.repeat) ? has(oldSelf.spec.repeat) && self.spec.repeat == oldSelf.spec.repeat : !(has(oldSelf.spec.repeat))) && (has(self.spec.suspend) ? has(oldSelf.spec.suspend) && self.spec.suspend == oldSelf.spec.suspend : !(has(oldSelf.spec.suspend))) && (has(self.spec.timeouts) && has(self.spec.timeouts.checks) ? has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.checks) && self.spec.timeouts.checks == oldSelf.spec.timeouts.checks : !(has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.checks))) && (has(self.spec.timeouts) && has(self.spec.timeouts.idle) ? has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.idle) && self.spec.timeouts.idle == oldSelf.spec.timeouts.idle : !(has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.idle))) && (has(self.spec.timeouts) && has(self.spec.timeouts.handOff) ? (self.spec.timeouts.handOff) : has(self.spec.timeouts) && has(self.spec.timeouts.maintenance) ? (self.spec.timeouts.maintenance) : '') == (has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.handOff) ? (oldSelf.spec.timeouts.handOff) : has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.maintenance) ? (oldSelf.spec.timeouts.maintenance) : '') && (has(self.spec.timeouts) && has(self.spec.timeouts.node) ? has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.node) && self.spec.timeouts.node == oldSelf.spec.timeouts.node : !(has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.node))) && (has(self.spec.timeouts) && has(self.spec.timeouts.operator) ? has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.operator) && self.spec.timeouts.operator == oldSelf.spec.timeouts.operator : !(has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.operator))) && (has(self.spec.timeouts) && has(self.spec.timeouts.plan) ? has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.plan) && self.spec.timeouts.plan == oldSelf.spec.timeouts.plan : !(has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.plan))) && (has(self.spec.timeouts) && has(self.spec.timeouts.termination) ? has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.termination) && self.spec.timeouts.termination == oldSelf.spec.timeouts.termination : !(has(oldSelf.spec.timeouts) && has(oldSelf.spec.timeouts.termination))) && (has(self.spec.windows) ? has(oldSelf.spec.windows) && self.spec.windows == oldSelf.spec.windows : !(has(oldSelf.spec.windows))))"
        - message: "the plan has started, so preflightOnly is too late: to pause the plan, set suspend: true"
          rule: "!has(self.spec.preflightOnly) || !self.spec.preflightOnly || (has(oldSelf.spec.preflightOnly) && oldSelf.spec.preflightOnly) || !has(oldSelf.status) || !has(oldSelf.status.startedAt)"
    served: true
    storage: true
    subresources:
      status: {}
