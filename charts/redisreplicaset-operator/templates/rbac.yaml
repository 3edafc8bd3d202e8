{{- $root := . }}
{{- $fullname := include "rrs.fullname" . }}
{{- if eq .Values.rbac.scope "cluster" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
rules:
  {{- include "rrs.rules" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}
subjects:
  - kind: ServiceAccount
    name: {{ include "rrs.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- else }}
{{- range (include "rrs.namespaces" . | fromJsonArray) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}
  namespace: {{ . }}
  labels:
    {{- include "rrs.labels" $root | nindent 4 }}
rules:
  {{- include "rrs.rules" $root | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}
  namespace: {{ . }}
  labels:
    {{- include "rrs.labels" $root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}
subjects:
  - kind: ServiceAccount
    name: {{ include "rrs.serviceAccount" $root }}
    namespace: {{ $root.Release.Namespace }}
{{- end }}
{{- end }}
---
# The leader election Lease, which is always in the operator's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-leader
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [{{ $fullname }}]
    verbs: [get, patch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-leader
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-leader
subjects:
  - kind: ServiceAccount
    name: {{ include "rrs.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- if and .Values.rbac.aggregate (eq .Values.rbac.scope "cluster") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-view
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets, redisreplicasets/status, redisreplicasetbackups, redisreplicasetbackups/status]
    verbs: [get, list, watch]
  - apiGroups: [redisreplicaset.io]
    resources: [redisshardedsets, redisshardedsets/status]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-edit
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets, redisreplicasets/scale, redisreplicasetbackups]
    verbs: [create, delete, deletecollection, get, patch, update]
  - apiGroups: [redisreplicaset.io]
    resources: [redisshardedsets, redisshardedsets/scale]
    verbs: [create, delete, deletecollection, get, patch, update]
{{- end }}
