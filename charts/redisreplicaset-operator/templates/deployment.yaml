apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "rrs.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "rrs.selector" . | nindent 6 }}
  strategy:
    rollingUpdate:
      # The new pod is ready to take the Lease before the old pod is deleted.
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- include "rrs.selector" . | nindent 8 }}
      annotations:
        {{- $evictable := dict "cluster-autoscaler.kubernetes.io/safe-to-evict" "true" }}
        {{- mergeOverwrite $evictable (default dict .Values.podAnnotations) | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "rrs.serviceAccount" . }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 15
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      # No UID or GID: the image sets its user, and OpenShift admits only the IDs that it assigns.
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: {{ include "rrs.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - operator
            - --data-node-image={{ .Values.dataNode.image }}
            - --leader-election-lease={{ include "rrs.fullname" . }}
            - --operator-image={{ include "rrs.image" . }}
            {{- with include "rrs.namespaces" . | fromJsonArray }}
            - --namespaces={{ join "," . }}
            {{- end }}
            {{- /* `helm upgrade --reuse-values` from an older chart has no `backups`. */}}
            {{- if (.Values.backups).confined }}
            - --confine-backups
            {{- end }}
            {{- if .Values.page.enabled }}
            - --page-port={{ .Values.page.port }}
            {{- end }}
          env:
            - name: JDK_JAVA_OPTIONS
              value: {{ .Values.javaOptions | quote }}
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      tolerations:
        {{- $ownKeys := list }}
        {{- range .Values.tolerations }}
        {{- $ownKeys = append $ownKeys (default "" .key) }}
        {{- end }}
        {{- /* The defaults come first: for each taint, the first toleration that matches sets the time. */}}
        {{- range list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
        {{- if not (has . $ownKeys) }}
        - key: {{ . }}
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 20
        {{- end }}
        {{- end }}
        {{- with .Values.tolerations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
        {{- else }}
        # Only nodes that can take the pod count, so a cluster with one such node runs every replica on it. Only pods of
        # one revision count, so those that a rollout is about to remove do not push the new ones together.
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              {{- include "rrs.selector" . | nindent 14 }}
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              {{- include "rrs.selector" . | nindent 14 }}
        {{- end }}
