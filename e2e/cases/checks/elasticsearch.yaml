# Fields: github.com/elastic/cloud-on-k8s, pkg/apis/elasticsearch/v1/status.go
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: healthy
  generation: 1
spec:
  version: 8.17.0
  nodeSets:
  - {name: default, count: 3}
status:
  health: green
  phase: Ready
  availableNodes: 3
  version: 8.17.0
  observedGeneration: 1
---
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: unhealthy-new
  generation: 1
spec:
  version: 8.17.0
  nodeSets:
  - {name: default, count: 3}
---
# All pods are Ready, but replicas of shards are still recovering.
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: unhealthy-yellow
  generation: 1
spec:
  version: 8.17.0
  nodeSets:
  - {name: default, count: 3}
status:
  health: yellow
  phase: Ready
  availableNodes: 3
  version: 8.17.0
  observedGeneration: 1
---
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: unhealthy-migrating
  generation: 1
spec:
  version: 8.17.0
  nodeSets:
  - {name: default, count: 3}
status:
  health: green
  phase: MigratingData
  availableNodes: 4
  version: 8.17.0
  observedGeneration: 1
---
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: unhealthy-unreachable
  generation: 1
spec:
  version: 8.17.0
  nodeSets:
  - {name: default, count: 3}
status:
  health: unknown
  phase: ApplyingChanges
  version: 8.17.0
  observedGeneration: 1
