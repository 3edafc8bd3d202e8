# What the operator is installed with. values.schema.json refuses what is not listed here.

# Operator pods. One leads; the others watch the data nodes and take over when it fails.
replicaCount: 2

image:
  repository: docker.io/redisreplicaset/operator
  # Default: the chart's appVersion.
  tag: ""
  # A digest, sha256:..., wins over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

dataNode:
  # Image of the sets that name none. A pod keeps the one that it was made with until it is replaced.
  image: docker.io/redisreplicaset/node:0.1.0-SNAPSHOT

crds:
  # Install the CRD with the chart, and upgrade it with the chart.
  install: true
  # Leave it, and with it every set, when the chart is uninstalled.
  keep: true

# With crds.install, on Kubernetes 1.30 or later: an admission policy that refuses copies of a master's EndpointSlice.
endpointSlicePolicy: true

rbac:
  # cluster: sets in every namespace, with a ClusterRole. namespace: sets in watchNamespaces, with a Role in each.
  scope: cluster
  # Let those who may view, edit or administer a namespace do so with its sets (scope cluster only).
  aggregate: true
# Namespaces whose sets are looked after (scope namespace only). Default: that of the release.
watchNamespaces: []

serviceAccount:
  # Default: the full name of the release.
  name: ""
  annotations: {}

resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    memory: 256Mi
# Options of the operator's JVM. It needs some 130 MiB beside its heap; the first figure is the heap's share of
# limits up to 300 MiB, the second of larger ones.
javaOptions: -XX:MinRAMPercentage=42 -XX:MaxRAMPercentage=50

podLabels: {}
podAnnotations: {}
nodeSelector: {}
# Added to the default tolerations, which replace a pod on a lost node after 20 s. One with the same key replaces the default.
tolerations: []
# Default: one replica per node where there are several (required), and per zone (preferred). A list replaces both.
topologySpreadConstraints: []
affinity: {}
priorityClassName: ""

page:
  # A page that shows the sets and their failovers. It listens on the pod's loopback address: use kubectl port-forward.
  enabled: false
  port: 8081

podMonitor:
  # PodMonitors for the operator and for the data nodes. Needs the Prometheus operator's CRDs.
  enabled: false
  labels: {}
  interval: 15s

prometheusRule:
  # Alerts on what the PodMonitors scrape. Needs the Prometheus operator's CRDs.
  enabled: false
  labels: {}
  # Where those on call can read the chart's RUNBOOK.md; each alert links to its section there.
  runbookUrl: RUNBOOK.md

dashboard:
  # A ConfigMap with a Grafana dashboard, labelled for the sidecar that loads dashboards.
  enabled: false
  labels:
    grafana_dashboard: "1"

nameOverride: ""
fullnameOverride: ""
