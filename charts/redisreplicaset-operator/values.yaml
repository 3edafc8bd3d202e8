# Default values for the operator's chart. values.schema.json rejects unknown keys.

# Number of operator pods. One is the leader; the others watch the data nodes and take over when it fails.
replicaCount: 2

image:
  repository: docker.io/redisreplicaset/operator
  # Default: the chart's appVersion.
  tag: ""
  # A digest (sha256:...) takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

dataNode:
  # Image for sets without spec.image. Changing it causes a rolling update of all of them.
  image: docker.io/redisreplicaset/node:0.5.0-SNAPSHOT

crds:
  # Install and upgrade the CRDs with the chart.
  install: true
  # Keep the CRDs on `helm uninstall`. If false, uninstalling deletes every set.
  keep: true

# With crds.install, on Kubernetes 1.30 or later: an admission policy that refuses copies of a master's EndpointSlice.
endpointSlicePolicy: true

rbac:
  # cluster: sets in every namespace, with a ClusterRole. namespace: sets in watchNamespaces, with a Role in each.
  scope: cluster
  # Add sets to the built-in view, edit and admin roles (cluster scope only).
  aggregate: true
# Namespaces to manage (namespace scope only). Default: the release's namespace.
watchNamespaces: []

backups:
  # Treat every set as if it had spec.backup.confined: a backup may use only its set's store and ServiceAccount.
  confined: false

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
# The operator's JVM options. It needs about 130 MiB besides its heap. The first percentage sizes the heap for
# memory limits up to 300 MiB, the second for larger ones.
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
  # A status page for sets and their failovers. It listens on the pod's loopback address: use kubectl port-forward.
  enabled: false
  port: 8081

podMonitor:
  # PodMonitors for the operator and for the data nodes. Needs the Prometheus operator's CRDs.
  enabled: false
  labels: {}
  interval: 15s

prometheusRule:
  # Alerting rules for the metrics that the PodMonitors scrape. Needs the Prometheus operator's CRDs.
  enabled: false
  labels: {}
  # The URL at which you publish the chart's RUNBOOK.md. Each alert links to its section.
  runbookUrl: RUNBOOK.md

dashboard:
  # A ConfigMap with a Grafana dashboard, labelled for the sidecar that loads dashboards.
  enabled: false
  labels:
    grafana_dashboard: "1"

nameOverride: ""
fullnameOverride: ""
