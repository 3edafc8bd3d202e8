{{- if eq .Values.rbac.scope "cluster" }}
# Reads the zones, cordons and taints of Kubernetes nodes. A namespace-scoped operator works without this.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "rrs.fullname" . }}-hosts
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "rrs.fullname" . }}-hosts
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "rrs.fullname" . }}-hosts
subjects:
  - kind: ServiceAccount
    name: {{ include "rrs.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
