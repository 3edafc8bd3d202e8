# Made of the chart by OlmBundleTest. Do not edit.
apiVersion: operators.coreos.com/v1alpha1
kind: ClusterServiceVersion
metadata:
  annotations:
    capabilities: Seamless Upgrades
    categories: Database
    containerImage: docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
    olm.skipRange: <0.5.0-snapshot
    alm-examples: "[{\"apiVersion\":\"redisreplicaset.io/v1alpha1\",\"kind\":\"RedisReplicaSet\"\
      ,\"metadata\":{\"name\":\"cache\"},\"spec\":{\"replicas\":3,\"durability\":\"\
      Async\"}}]"
  name: redisreplicaset-operator.v0.5.0-snapshot
spec:
  displayName: RedisReplicaSet
  provider:
    name: RedisReplicaSet
  maturity: alpha
  installModes:
  - type: AllNamespaces
    supported: true
  - type: OwnNamespace
    supported: false
  - type: SingleNamespace
    supported: false
  - type: MultiNamespace
    supported: false
  version: 0.5.0-snapshot
  description: "Keeps replicated Redis-protocol data alive - master, replicas, failover\
    \ - on Kubernetes."
  minKubeVersion: 1.29.0
  keywords:
  - redis
  - operator
  - replication
  - failover
  relatedImages:
  - name: operator
    image: docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
  - name: node
    image: docker.io/redisreplicaset/node:0.5.0-SNAPSHOT
  customresourcedefinitions:
    owned:
    - name: redisreplicasets.redisreplicaset.io
      version: v1alpha1
      kind: RedisReplicaSet
      displayName: RedisReplicaSet
      description: "A set of data nodes that hold the same data: one master, and the\
        \ replicas that follow it."
    - name: redisreplicasetbackups.redisreplicaset.io
      version: v1alpha1
      kind: RedisReplicaSetBackup
      displayName: RedisReplicaSetBackup
      description: One backup of a RedisReplicaSet. Deleting it removes no file.
    - name: redisshardedsets.redisreplicaset.io
      version: v1alpha1
      kind: RedisShardedSet
      displayName: RedisShardedSet
      description: "A data set in cluster mode: 16,384 hash slots spread over RedisReplicaSets."
  install:
    strategy: deployment
    spec:
      clusterPermissions:
      - serviceAccountName: redisreplicaset-operator
        rules:
        - apiGroups:
          - ""
          resources:
          - nodes
          verbs:
          - list
          - watch
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisreplicasets
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisreplicasets/status
          verbs:
          - get
          - patch
          - update
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisreplicasets/finalizers
          verbs:
          - update
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisshardedsets
          verbs:
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisshardedsets/finalizers
          - redisshardedsets/status
          verbs:
          - update
        - apiGroups:
          - ""
          resources:
          - persistentvolumeclaims
          - pods
          - services
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - ""
          resources:
          - serviceaccounts
          verbs:
          - create
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisreplicasetbackups
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - redisreplicaset.io
          resources:
          - redisreplicasetbackups/status
          verbs:
          - update
        - apiGroups:
          - batch
          resources:
          - jobs
          verbs:
          - create
          - delete
          - get
          - list
        - apiGroups:
          - discovery.k8s.io
          resources:
          - endpointslices
          verbs:
          - create
          - get
          - list
          - update
          - watch
        - apiGroups:
          - discovery.k8s.io
          resources:
          - endpointslices/restricted
          verbs:
          - create
        - apiGroups:
          - snapshot.storage.k8s.io
          resources:
          - volumesnapshots
          verbs:
          - create
          - get
        - apiGroups:
          - policy
          resources:
          - poddisruptionbudgets
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - networking.k8s.io
          resources:
          - networkpolicies
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - ""
          resources:
          - pods/resize
          verbs:
          - patch
        - apiGroups:
          - ""
          resources:
          - secrets
          verbs:
          - create
          - get
          - update
        - apiGroups:
          - ""
          resources:
          - events
          verbs:
          - list
        - apiGroups:
          - ""
          - events.k8s.io
          resources:
          - events
          verbs:
          - create
          - patch
      permissions:
      - serviceAccountName: redisreplicaset-operator
        rules:
        - apiGroups:
          - coordination.k8s.io
          resources:
          - leases
          verbs:
          - create
        - apiGroups:
          - coordination.k8s.io
          resources:
          - leases
          resourceNames:
          - redisreplicaset-operator
          verbs:
          - get
          - patch
          - update
      deployments:
      - name: redisreplicaset-operator
        spec:
          replicas: 2
          selector:
            matchLabels:
              app.kubernetes.io/name: redisreplicaset-operator
              app.kubernetes.io/instance: redisreplicaset-operator
              app.kubernetes.io/component: operator
          strategy:
            rollingUpdate:
              maxSurge: 1
              maxUnavailable: 0
          template:
            metadata:
              labels:
                app.kubernetes.io/name: redisreplicaset-operator
                app.kubernetes.io/instance: redisreplicaset-operator
                app.kubernetes.io/component: operator
              annotations:
                cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
            spec:
              serviceAccountName: redisreplicaset-operator
              automountServiceAccountToken: true
              enableServiceLinks: false
              terminationGracePeriodSeconds: 15
              securityContext:
                runAsNonRoot: true
                seccompProfile:
                  type: RuntimeDefault
              containers:
              - name: operator
                image: docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
                imagePullPolicy: IfNotPresent
                args:
                - operator
                - --data-node-image=docker.io/redisreplicaset/node:0.5.0-SNAPSHOT
                - --leader-election-lease=redisreplicaset-operator
                - --operator-image=docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
                env:
                - name: JDK_JAVA_OPTIONS
                  value: -XX:MinRAMPercentage=42 -XX:MaxRAMPercentage=50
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
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    memory: 256Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities:
                    drop:
                    - ALL
              tolerations:
              - key: node.kubernetes.io/not-ready
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 20
              - key: node.kubernetes.io/unreachable
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 20
              topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                nodeTaintsPolicy: Honor
                matchLabelKeys:
                - pod-template-hash
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: redisreplicaset-operator
                    app.kubernetes.io/instance: redisreplicaset-operator
                    app.kubernetes.io/component: operator
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
                nodeTaintsPolicy: Honor
                matchLabelKeys:
                - pod-template-hash
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: redisreplicaset-operator
                    app.kubernetes.io/instance: redisreplicaset-operator
                    app.kubernetes.io/component: operator
