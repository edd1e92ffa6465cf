# Fields: github.com/strimzi/strimzi-kafka-operator, api/src/main/java/io/strimzi/api/kafka/model/kafka/Status.java and
# operator-common/src/main/java/io/strimzi/operator/common/model/StatusUtils.java
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: healthy
  generation: 1
spec:
  kafka:
    version: 4.1.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true}
status:
  observedGeneration: 1
  kafkaVersion: 4.1.0
  conditions:
  - {type: Ready, status: "True", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: healthy-with-warning
  generation: 1
spec:
  kafka:
    version: 4.1.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true}
status:
  observedGeneration: 1
  kafkaVersion: 4.1.0
  conditions:
  - {type: Warning, status: "True", lastTransitionTime: "2026-03-07T02:14:00Z"}
  - {type: Ready, status: "True", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: unhealthy-new
  generation: 1
spec:
  kafka:
    version: 4.1.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true}
---
# A failure is the condition NotReady with True, not Ready with False.
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: unhealthy-not-ready
  generation: 1
spec:
  kafka:
    version: 4.1.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true}
status:
  observedGeneration: 1
  kafkaVersion: 4.1.0
  conditions:
  - {type: NotReady, status: "True", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: unhealthy-paused
  generation: 1
  annotations: {strimzi.io/pause-reconciliation: "true"}
spec:
  kafka:
    version: 4.1.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true}
status:
  observedGeneration: 1
  kafkaVersion: 4.1.0
  conditions:
  - {type: ReconciliationPaused, status: "True", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
# Ready describes the previous spec.
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: unhealthy-changed
  generation: 3
spec:
  kafka:
    version: 4.1.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true}
status:
  observedGeneration: 2
  kafkaVersion: 4.1.0
  conditions:
  - {type: Ready, status: "True", lastTransitionTime: "2026-03-07T02:14:00Z"}
