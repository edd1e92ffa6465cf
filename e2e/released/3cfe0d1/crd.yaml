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
    - description: nodes done, of all
      jsonPath: .status.progress
      name: Nodes
      type: string
    - description: pods that cannot be evicted now
      jsonPath: .status.podCounts.waiting
      name: Waiting
      type: integer
    - description: the budgets they wait on
      jsonPath: .status.blockedOn
      name: Blocked On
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
          Empties nodes for maintenance and says, for every pod still waiting, which
          budget it waits on and why.
        properties:
          spec:
            description: >-
              Empties nodes for maintenance, one after the other, as their pods' budgets
              allow.
            properties:
              exclusions:
                description: Times in which nothing is open.
                items:
                  description: A time in which nothing is open.
                  properties:
                    end:
                      description: The first instant after it.
                      format: date-time
                      type: string
                    start:
                      description: Its first instant.
                      format: date-time
                      type: string
                  required:
                  - end
                  - start
                  type: object
                  x-kubernetes-validations:
                  - message: "an exclusion ends after its start: write a later end"
                    rule: self.start < self.end
                  - message: an exclusion lies between the years 1000 and 9999
                    rule: >-
                      self.end < timestamp('9999-01-01T00:00:00Z') && self.start >
                      timestamp('1000-01-01T00:00:00Z')
                maxItems: 100
                type: array
              handOff:
                description: What happens on the empty node.
                properties:
                  awaitVolumesDetached:
                    description: |-
                      Whether an empty node is called so only when no volume is attached to it any more, but those of pods that stay.
                      Default: true.
                    type: boolean
                  then:
                    description: What happens to a node that is done.
                    enum:
                    - KeepCordoned
                    - Uncordon
                    type: string
                  until:
                    description: Until when an empty node is held.
                    enum:
                    - Drained
                    - Released
                    - Rebooted
                    - Upgraded
                    - Deleted
                    type: string
                type: object
              maxFailedNodes:
                description: |-
                  How many nodes may fail, as a number or a percentage of the selected nodes, rounded down; one more ends the
                  plan at once. A node whose hand-off fails always does. Default: 100%.
                maxLength: 4
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: write a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                  rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
              nodes:
                description: Which nodes to drain.
                properties:
                  names:
                    description: By names; taken in the order written.
                    items:
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          a node's name has small letters, digits, dashes and dots, and begins and ends
                          with a letter or digit, such as node-1.example
                        rule: >-
                          self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    maxItems: 5000
                    type: array
                    x-kubernetes-list-type: set
                  selector:
                    description: By labels; taken by name.
                    properties:
                      matchExpressions:
                        description: Requirements that must all hold.
                        items:
                          description: One requirement of a selector.
                          properties:
                            key:
                              description: The label's key.
                              maxLength: 317
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: >-
                                  a label's key is up to 63 letters, digits, dashes, underscores and dots,
                                  perhaps after a domain and a slash, such as pool or kubernetes.io/hostname
                                rule: >-
                                  self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                            operator:
                              description: How the value is compared.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: With what.
                              items:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: >-
                                    a label's value is up to 63 letters, digits, dashes, underscores and dots, and
                                    begins and ends with a letter or digit, such as workers
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              maxItems: 256
                              type: array
                          required:
                          - key
                          - operator
                          type: object
                          x-kubernetes-validations:
                          - message: write the values for operator In or NotIn
                            rule: >-
                              self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                              size(self.values) > 0)
                          - message: write no values for operator Exists or DoesNotExist
                            rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                        maxItems: 64
                        type: array
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: >-
                              a label's value is up to 63 letters, digits, dashes, underscores and dots, and
                              begins and ends with a letter or digit, such as workers
                            rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                        description: Labels that must be there with these values.
                        maxProperties: 64
                        type: object
                        x-kubernetes-validations:
                        - message: >-
                            a label's key is up to 63 letters, digits, dashes, underscores and dots,
                            perhaps after a domain and a slash, such as pool or kubernetes.io/hostname
                          rule: >-
                            self.all(key,
                            key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                            key.indexOf('/') <= 253)
                    type: object
                    x-kubernetes-validations:
                    - message: "an empty selector would take every node; if that is meant write matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]"
                      rule: >-
                        (has(self.matchLabels) && size(self.matchLabels) > 0) ||
                        (has(self.matchExpressions) && size(self.matchExpressions) > 0)
                type: object
                x-kubernetes-validations:
                - message: "nodes: write either selector or names"
                  rule: has(self.selector) || (has(self.names) && size(self.names) > 0)
                - message: "nodes: write either selector or names, not both"
                  rule: "!(has(self.selector) && has(self.names) && size(self.names) > 0)"
              onNodeTimeout:
                description: What happens to a node that is not empty at its deadline.
                enum:
                - Return
                - Keep
                type: string
              onWindowEnd:
                description: What happens to nodes in progress when a window ends.
                enum:
                - Return
                - Finish
                type: string
              pace:
                description: How fast, and in which steps.
                properties:
                  awaitReplacements:
                    description: "No node is started while owners whose pods the plan has moved have fewer Ready pods than before. Default: true."
                    type: boolean
                  maxConcurrentNodes:
                    description: |-
                      How many nodes are in progress at once, as a number or a percentage of the selected nodes, rounded down and at
                      least 1. Default: 1.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: write a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  maxUnhealthyNodes:
                    description: |-
                      No node is started while more nodes of the cluster than that are unhealthy, as a number or a percentage of all
                      nodes, rounded up: not Ready, or short of memory, disk or process ids. Default: 10%.
                    maxLength: 4
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: write a number of nodes, such as 2, or a percentage up to 100%, such as 25%
                      rule: "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')"
                  soak:
                    description: "How long after a node is done the next one is started at the earliest. Default: 0s."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write a duration as numbers with h, m, s or ms, such as 90s, or 0s for none
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                  topologyKey:
                    description: "The key of a node label: all nodes of one value are finished before those of the next. No default."
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the key of a node label, such as topology.kubernetes.io/zone
                      rule: >-
                        self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')
                type: object
                x-kubernetes-validations:
                - message: "pace.maxConcurrentNodes: write at least 1, or a percentage above 0%; to start no node write suspend: true"
                  rule: "!has(self.maxConcurrentNodes) || (type(self.maxConcurrentNodes) == int ? self.maxConcurrentNodes > 0 : !self.maxConcurrentNodes.matches('^0+%$'))"
              pods:
                description: Which pods may be evicted, and how.
                properties:
                  emptyDir:
                    description: "Pods with emptyDir volumes, whose data is lost. Default: Refuse."
                    enum:
                    - Refuse
                    - Evict
                    - null
                    type: string
                  gracePeriodSeconds:
                    description: Overrides the pods' own grace period. No default.
                    format: int64
                    minimum: 1.0
                    type: integer
                  protected:
                    description: Whether pods that ask not to be moved are left.
                    enum:
                    - Honor
                    - Ignore
                    type: string
                  rules:
                    description: |-
                      What is done to which pods; the first rule that matches a pod counts, and then its label
                      cluster.x-k8s.io/drain (skip or wait-completed).
                    items:
                      description: What is done to the pods that it matches.
                      properties:
                        action:
                          description: What is done to them.
                          enum:
                          - Evict
                          - Skip
                          - AwaitCompletion
                          type: string
                        namespaceSelector:
                          description: In which namespaces, by their labels; without it in all.
                          properties:
                            matchExpressions:
                              description: Requirements that must all hold.
                              items:
                                description: One requirement of a selector.
                                properties:
                                  key:
                                    description: The label's key.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: >-
                                        a label's key is up to 63 letters, digits, dashes, underscores and dots,
                                        perhaps after a domain and a slash, such as pool or kubernetes.io/hostname
                                      rule: >-
                                        self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                                  operator:
                                    description: How the value is compared.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: With what.
                                    items:
                                      maxLength: 63
                                      type: string
                                      x-kubernetes-validations:
                                      - message: >-
                                          a label's value is up to 63 letters, digits, dashes, underscores and dots, and
                                          begins and ends with a letter or digit, such as workers
                                        rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                                    maxItems: 16
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: write the values for operator In or NotIn
                                  rule: >-
                                    self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                                    size(self.values) > 0)
                                - message: write no values for operator Exists or DoesNotExist
                                  rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                              maxItems: 8
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: >-
                                    a label's value is up to 63 letters, digits, dashes, underscores and dots, and
                                    begins and ends with a letter or digit, such as workers
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              description: Labels that must be there with these values.
                              maxProperties: 8
                              type: object
                              x-kubernetes-validations:
                              - message: >-
                                  a label's key is up to 63 letters, digits, dashes, underscores and dots,
                                  perhaps after a domain and a slash, such as pool or kubernetes.io/hostname
                                rule: >-
                                  self.all(key,
                                  key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                                  key.indexOf('/') <= 253)
                          type: object
                        order:
                          description: "Pods of a lower order leave a node before those of a higher one. Default: 0."
                          format: int32
                          maximum: 1000.0
                          minimum: -1000.0
                          type: integer
                        podSelector:
                          description: Which pods, by their labels; without it all.
                          properties:
                            matchExpressions:
                              description: Requirements that must all hold.
                              items:
                                description: One requirement of a selector.
                                properties:
                                  key:
                                    description: The label's key.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: >-
                                        a label's key is up to 63 letters, digits, dashes, underscores and dots,
                                        perhaps after a domain and a slash, such as pool or kubernetes.io/hostname
                                      rule: >-
                                        self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253
                                  operator:
                                    description: How the value is compared.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: With what.
                                    items:
                                      maxLength: 63
                                      type: string
                                      x-kubernetes-validations:
                                      - message: >-
                                          a label's value is up to 63 letters, digits, dashes, underscores and dots, and
                                          begins and ends with a letter or digit, such as workers
                                        rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                                    maxItems: 16
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: write the values for operator In or NotIn
                                  rule: >-
                                    self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) &&
                                    size(self.values) > 0)
                                - message: write no values for operator Exists or DoesNotExist
                                  rule: self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0
                              maxItems: 8
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: >-
                                    a label's value is up to 63 letters, digits, dashes, underscores and dots, and
                                    begins and ends with a letter or digit, such as workers
                                  rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              description: Labels that must be there with these values.
                              maxProperties: 8
                              type: object
                              x-kubernetes-validations:
                              - message: >-
                                  a label's key is up to 63 letters, digits, dashes, underscores and dots,
                                  perhaps after a domain and a slash, such as pool or kubernetes.io/hostname
                                rule: >-
                                  self.all(key,
                                  key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') &&
                                  key.indexOf('/') <= 253)
                          type: object
                      required:
                      - action
                      type: object
                    maxItems: 50
                    type: array
                  unbudgeted:
                    description: How pods go that no budget selects.
                    enum:
                    - AllAtOnce
                    - OneAtATime
                    type: string
                  unbudgetedWait:
                    description: "With OneAtATime: how long the replacement may take to be Ready before the next one goes. Default: 2m."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write a duration as numbers with h, m, s or ms, such as 15m or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: write a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  unmanaged:
                    description: "Pods without a controller, which nobody will create again. Default: Refuse."
                    enum:
                    - Refuse
                    - Evict
                    - null
                    type: string
                type: object
              preflightOnly:
                description: >-
                  Judge all nodes and their pods, write that to the status, and touch nothing;
                  false starts the run.
                type: boolean
              repeat:
                description: How often a plan runs.
                enum:
                - Once
                - EachWindow
                type: string
              suspend:
                description: Start nothing and evict nothing while true; deadlines go on.
                type: boolean
              timeouts:
                description: How long things may take.
                properties:
                  handOff:
                    description: "From a node's hand-off until it must be back, released or gone, as handOff.until says. Default: 1h."
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write a duration as numbers with h, m, s or ms, such as 15m or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: write a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  node:
                    description: |-
                      From the start of a node until it must be empty; also how long a plan of which no node can be started
                      waits. Default: 15m.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write a duration as numbers with h, m, s or ms, such as 15m or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: write a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                  plan:
                    description: From the plan's start until it is ended. No default.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write a duration as numbers with h, m, s or ms, such as 15m or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                    - message: write a duration above zero, such as 15m
                      rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                type: object
              windows:
                description: When nodes may be started and pods evicted; without any, at any time.
                items:
                  description: A time that opens again and again.
                  properties:
                    duration:
                      description: How long it stays open, as time that passes, whatever the clocks are put to.
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: write a duration as numbers with h, m, s or ms, such as 15m or 1h30m
                        rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
                      - message: write a duration above zero, such as 15m
                        rule: "!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) > duration('0s')"
                    schedule:
                      description: "When it opens: five cron fields as in a CronJob, minute hour day-of-month month day-of-week."
                      maxLength: 100
                      type: string
                      x-kubernetes-validations:
                      - message: >-
                          write five cron fields, minute hour day-of-month month day-of-week, such as 0
                          22 * * SAT
                        rule: self.matches('^\\s*([0-9A-Za-z*/,?-]+\\s+){4}[0-9A-Za-z*/,?-]+\\s*$')
                    timeZone:
                      description: "The IANA time zone of the schedule. Default: UTC."
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: write an IANA time zone, such as Europe/Berlin or UTC
                        rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')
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
            - message: "handOff.then says what happens to an empty node: write KeepCordoned or Uncordon"
              rule: >-
                has(self.handOff) && (has(self.handOff.then) || (has(self.handOff.until) &&
                self.handOff.until != 'Drained'))
            - message: "a window is shorter than timeouts.node, so no node would ever be started: write a longer window, a shorter timeouts.node, or onWindowEnd: Finish"
              rule: "!has(self.windows) || (has(self.onWindowEnd) && self.onWindowEnd == 'Finish') || self.windows.all(w, !w.duration.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(w.duration) >= (has(self.timeouts) && has(self.timeouts.node) && self.timeouts.node.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') ? duration(self.timeouts.node) : duration('15m')))"
            - message: "repeat: EachWindow starts a run whenever a window opens: write windows"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || (has(self.windows) && size(self.windows) > 0)"
            - message: "repeat: EachWindow takes the same nodes again and again: write handOff.then: Uncordon"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.handOff) && has(self.handOff.then) && self.handOff.then == 'KeepCordoned')"
            - message: "repeat: EachWindow takes the same nodes again and again: write onNodeTimeout: Return"
              rule: "!has(self.repeat) || self.repeat != 'EachWindow' || !(has(self.onNodeTimeout) && self.onNodeTimeout == 'Keep')"
          status:
            default:
              observedGeneration: -1
            description: What the controller has done and what it waits for.
            properties:
              blockedOn:
                description: The budgets that waiting pods are held by, such as `shop/web +2`.
                type: string
              budgets:
                description: The budgets that touch a waiting pod, with recomputed numbers.
                items:
                  description: A budget that touches a waiting pod.
                  properties:
                    currentHealthy:
                      format: int32
                      type: integer
                    desiredHealthy:
                      format: int32
                      type: integer
                    disruptionsAllowed:
                      format: int32
                      type: integer
                    expectedPods:
                      format: int32
                      type: integer
                    name:
                      description: The budget's name.
                      type: string
                    namespace:
                      description: The budget's namespace.
                      type: string
                    reported:
                      description: The reported numbers, where they differ.
                      properties:
                        currentHealthy:
                          format: int32
                          type: integer
                        desiredHealthy:
                          format: int32
                          type: integer
                        disruptionsAllowed:
                          format: int32
                          type: integer
                        expectedPods:
                          format: int32
                          type: integer
                      required:
                      - currentHealthy
                      - desiredHealthy
                      - disruptionsAllowed
                      - expectedPods
                      type: object
                    waitingPods:
                      description: How many pods of the plan wait on it.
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
              conditions:
                description: Ready, Reconciling, Stalled, DrainBlocked, WindowOpen, NodesHealthy.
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
              finishedAt:
                description: "When the plan ended; never with `repeat: EachWindow`."
                format: date-time
                type: string
              idleSince:
                description: Since when nothing is in progress and nothing can be started.
                format: date-time
                type: string
              lastRun:
                description: "The last run that has ended; only with `repeat: EachWindow`."
                properties:
                  finishedAt:
                    description: When it ended.
                    format: date-time
                    type: string
                  message:
                    default: ""
                    description: How it ended, as a sentence.
                    type: string
                  nodeCounts:
                    default:
                      blocked: 0
                      done: 0
                      draining: 0
                      failed: 0
                      handedOff: 0
                      pending: 0
                      skipped: 0
                      total: 0
                    description: How many nodes ended how.
                    properties:
                      blocked:
                        format: int32
                        type: integer
                      done:
                        format: int32
                        type: integer
                      draining:
                        format: int32
                        type: integer
                      failed:
                        format: int32
                        type: integer
                      handedOff:
                        format: int32
                        type: integer
                      pending:
                        format: int32
                        type: integer
                      skipped:
                        format: int32
                        type: integer
                      total:
                        format: int32
                        type: integer
                    required:
                    - blocked
                    - done
                    - draining
                    - failed
                    - handedOff
                    - pending
                    - skipped
                    - total
                    type: object
                  phase:
                    description: "How: Completed or Failed."
                    enum:
                    - Pending
                    - Scheduled
                    - Running
                    - Suspended
                    - Completed
                    - Failed
                    type: string
                  podsEvicted:
                    default: 0
                    description: How many pods it evicted.
                    format: int32
                    type: integer
                  run:
                    description: Which, counted from 1.
                    format: int32
                    type: integer
                  startedAt:
                    description: When it started.
                    format: date-time
                    type: string
                required:
                - finishedAt
                - phase
                - run
                type: object
              moreDone:
                description: Names of ended nodes beyond those in `nodes`.
                items:
                  type: string
                type: array
              moreFailed:
                description: Names of failed nodes beyond those in `nodes`.
                items:
                  type: string
                type: array
              moreSkipped:
                description: Names of skipped nodes beyond those in `nodes`.
                items:
                  type: string
                type: array
              moved:
                description: >-
                  Owners whose pods this plan evicts or has evicted, until as many of their pods
                  are Ready again as before.
                items:
                  description: |-
                    An owner of pods that a plan moves. It is written down in the status that says that the first of its nodes is
                    started, before any of its pods is evicted.
                  properties:
                    apiVersion:
                      description: Group and version of its kind.
                      type: string
                    budget:
                      description: The budget that selects its pods.
                      type: string
                    budgetExpected:
                      description: >-
                        How many pods that budget expected before, where it counts by its owners'
                        scales.
                      format: int32
                      type: integer
                    evicted:
                      default: 0
                      description: Pods of it that the plan has evicted.
                      format: int32
                      type: integer
                    kind:
                      description: "Its kind: a Deployment instead of its ReplicaSets."
                      type: string
                    name:
                      description: Its name.
                      type: string
                    namespace:
                      description: The owner's namespace.
                      type: string
                    readyBefore:
                      default: 0
                      description: How many of its pods were Ready before.
                      format: int32
                      type: integer
                    uid:
                      description: Its uid.
                      type: string
                  required:
                  - apiVersion
                  - kind
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              nextWindow:
                description: When the plan's next window opens.
                format: date-time
                type: string
              nodeCounts:
                description: How many nodes are where.
                properties:
                  blocked:
                    format: int32
                    type: integer
                  done:
                    format: int32
                    type: integer
                  draining:
                    format: int32
                    type: integer
                  failed:
                    format: int32
                    type: integer
                  handedOff:
                    format: int32
                    type: integer
                  pending:
                    format: int32
                    type: integer
                  skipped:
                    format: int32
                    type: integer
                  total:
                    format: int32
                    type: integer
                required:
                - blocked
                - done
                - draining
                - failed
                - handedOff
                - pending
                - skipped
                - total
                type: object
              nodes:
                description: "All nodes in progress, and up to 100 others: pending ones that are blocked or held by another, and ended ones."
                items:
                  description: One node of the plan.
                  properties:
                    bootID:
                      description: Its boot ID when it was handed off.
                      type: string
                    deadline:
                      description: When it must be empty or, once it is handed off, back.
                      format: date-time
                      type: string
                    drainedAt:
                      description: When it was empty; its hand-off begins then.
                      format: date-time
                      type: string
                    finishedAt:
                      description: When it ended.
                      format: date-time
                      type: string
                    kubeletVersion:
                      description: The version of its kubelet when it was handed off.
                      type: string
                    message:
                      description: Why, as a sentence.
                      type: string
                    moreWaiting:
                      description: How many more wait.
                      format: int32
                      type: integer
                    name:
                      description: Its name.
                      type: string
                    phase:
                      description: Where it is.
                      enum:
                      - Pending
                      - Draining
                      - HandedOff
                      - Done
                      - Failed
                      - Skipped
                      type: string
                    podsEvicted:
                      description: Pods evicted from it so far.
                      format: int32
                      type: integer
                    podsLeft:
                      description: Pods still to go, waiting and terminating ones included.
                      format: int32
                      type: integer
                    reason:
                      description: Why, as one word.
                      pattern: ^[A-Z][A-Za-z]{0,63}$
                      type: string
                    returned:
                      description: >-
                        Pods that came back to this node although it was cordoned, at most two of an
                        owner.
                      items:
                        description: A pod that came back to a node that was being drained.
                        properties:
                          owner:
                            description: The uid of its controller.
                            type: string
                          pod:
                            description: Its uid.
                            type: string
                        required:
                        - owner
                        - pod
                        type: object
                      type: array
                    startedAt:
                      description: When it was started.
                      format: date-time
                      type: string
                    uid:
                      description: "Its uid: a node reborn under the same name is another node."
                      type: string
                    waiting:
                      description: The pods that wait, at most 20.
                      items:
                        description: A pod that waits, and why.
                        properties:
                          budgets:
                            description: The budgets that select it.
                            items:
                              type: string
                            type: array
                          message:
                            description: Why, with the numbers and the names, and what to change.
                            type: string
                          namespace:
                            description: The pod's namespace.
                            type: string
                          outlook:
                            description: Whether waiting will help.
                            enum:
                            - WillClear
                            - MayClear
                            - NeverClears
                            type: string
                          pod:
                            description: The pod's name.
                            type: string
                          reason:
                            description: Why it waits, as one word.
                            pattern: ^[A-Z][A-Za-z]{0,63}$
                            type: string
                          since:
                            description: Since when it waits for this reason.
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
                description: The generation of the spec that this status is about.
                format: int64
                type: integer
              phase:
                description: The phase of a plan.
                enum:
                - Pending
                - Scheduled
                - Running
                - Suspended
                - Completed
                - Failed
                type: string
              podCounts:
                description: How many pods were moved and how many wait.
                properties:
                  evicted:
                    description: Pods whose eviction the server accepted and that are gone, or going.
                    format: int32
                    type: integer
                  terminating:
                    description: Pods that are going.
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
                description: When all nodes were last judged, where they are many; only with `preflightOnly`.
                format: date-time
                type: string
              progress:
                description: Nodes done, of all, such as `5/12`.
                type: string
              run:
                description: "Which run this is about, counted from 1; only with `repeat: EachWindow`."
                format: int32
                type: integer
              startedAt:
                description: When the first node could have been taken.
                format: date-time
                type: string
              yielded:
                description: >-
                  Nodes that gave way to older ones, which waited for the same budgets; they are
                  taken up last.
                items:
                  description: A node that gave way to an older one and is pending again.
                  properties:
                    at:
                      description: When it gave way.
                      format: date-time
                      type: string
                    message:
                      description: Why, as a sentence.
                      type: string
                    name:
                      description: Its name.
                      type: string
                    podsEvicted:
                      description: Pods evicted from it until then.
                      format: int32
                      type: integer
                    to:
                      description: The older node; while that one is in progress this one is not started.
                      type: string
                    uid:
                      description: Its uid.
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
        - message: "the plan has ended and its spec is frozen: delete it and create a new one"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.finishedAt) || self.spec == oldSelf.spec"
        - message: "the plan has started, so a preflight is too late: write suspend: true to hold it"
          rule: "!has(self.spec.preflightOnly) || !self.spec.preflightOnly || (has(oldSelf.spec.preflightOnly) && oldSelf.spec.preflightOnly) || !has(oldSelf.status) || !has(oldSelf.status.startedAt)"
    served: true
    storage: true
    subresources:
      status: {}
