---
- apiVersion: "redisreplicaset.io/v1alpha1"
  kind: "RedisReplicaSet"
  metadata:
    generation: 1
    name: "cache"
    uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
  spec:
    replicas: 3
    durability: "QuorumFsync"
    topology:
      type: "Star"
    failover:
      enabled: true
      detectionTimeoutMillis: 10000
    persistence:
      enabled: true
      size: "1Gi"
      reclaimPolicy: "Retain"
    resources:
      requests:
        cpu: "100m"
      limits:
        memory: "1Gi"
    terminationGracePeriodSeconds: 30
    paused: false
    hibernated: false
    update:
      master: "Automatic"
      stabilizationSeconds: 1
    services:
      type: "ClusterIP"
    networkPolicy:
      enabled: false
    podDisruptionBudget:
      enabled: true
      maxUnavailable: 1
    nodeFailure:
      replacePodAfterSeconds: 60
      replaceVolumeAfterSeconds: 600
      rebalance: true
  status:
    observedGeneration: 1
    phase: "Running"
    phaseReason: "3 of 3 nodes serve"
    replicas: 3
    readyReplicas: 3
    selector: "redisreplicaset.io/set=cache"
    epoch: 1
    targetedEpoch: 1
    rootEpoch: 1
    master: "cache-0"
    masterNodeId: "798f24d4bf26d7d4dd5fc855ddbc9378e3531b83"
    masterEpoch: 1
    masterSince: "2026-12-29T06:00:51.709289947Z"
    voters:
      members:
      - nodeId: "798f24d4bf26d7d4dd5fc855ddbc9378e3531b83"
        name: "cache-0"
      - nodeId: "5fffa9d6f86baf8bcceeca980e9e26f08cdae18b"
        name: "cache-1"
      - nodeId: "3236ce9c9d3a7051d4b91667c5760739da54fcd8"
        name: "cache-2"
      writeQuorum: 2
    failovers: 0
    image: "registry.example.com/node:old"
    revision: "2ad44bc3e8"
    updatedReplicas: 3
    durability: "QuorumFsync"
    nodes:
    - name: "cache-0"
      role: "master"
      ready: true
      linkStatus: "none"
      intact: true
      revision: "2ad44bc3e8"
      nodeId: "798f24d4bf26d7d4dd5fc855ddbc9378e3531b83"
      runId: "6ed3c409ebcc2d47aa39231893be494cbb9f66d7"
    - name: "cache-1"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "2ad44bc3e8"
      nodeId: "5fffa9d6f86baf8bcceeca980e9e26f08cdae18b"
      runId: "804eaa069724bea0018561a23061571ac5740aea"
    - name: "cache-2"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "2ad44bc3e8"
      nodeId: "3236ce9c9d3a7051d4b91667c5760739da54fcd8"
      runId: "370bd2783ff7cc5280adda30460cd48cf719d04b"
    conditions:
    - type: "Accepted"
      status: "True"
      reason: "Valid"
      message: "The spec is valid"
      lastTransitionTime: "2026-12-29T06:00:20.454347709Z"
      observedGeneration: 1
    - type: "Ready"
      status: "True"
      reason: "AllNodesReady"
      message: "3 of 3 nodes are ready"
      lastTransitionTime: "2026-12-29T06:00:55.515865866Z"
      observedGeneration: 1
    - type: "MasterAvailable"
      status: "True"
      reason: "MasterServes"
      message: "cache-0 is master of epoch 1"
      lastTransitionTime: "2026-12-29T06:00:53.689200735Z"
      observedGeneration: 1
    - type: "ReplicationHealthy"
      status: "True"
      reason: "AllReplicasSynced"
      message: "2 replicas are in sync with the master"
      lastTransitionTime: "2026-12-29T06:00:55.515865866Z"
      observedGeneration: 1
    - type: "QuorumMet"
      status: "True"
      reason: "VotersAnswer"
      message: "3 of 3 voters answer, 2 are needed"
      lastTransitionTime: "2026-12-29T06:00:53.689200735Z"
      observedGeneration: 1
    - type: "Progressing"
      status: "False"
      reason: "AtRest"
      message: "3 of 3 nodes serve"
      lastTransitionTime: "2026-12-29T06:00:55.515865866Z"
      observedGeneration: 1
    - type: "DataLossRisk"
      status: "False"
      reason: "NoRisk"
      message: "No data loss is awaiting approval"
      lastTransitionTime: "2026-12-29T06:00:20.454347709Z"
      observedGeneration: 1
    - type: "Paused"
      status: "False"
      reason: "NotPaused"
      message: "Reconciliation is active"
      lastTransitionTime: "2026-12-29T06:00:20.454347709Z"
      observedGeneration: 1
    - type: "ConfigApplied"
      status: "True"
      reason: "ConfigApplied"
      message: "All serving nodes have the desired settings, users and passwords"
      lastTransitionTime: "2026-12-29T06:00:55.515865866Z"
      observedGeneration: 1
    - type: "StorageReady"
      status: "True"
      reason: "VolumesHaveRoom"
      message: "No volume is known to be nearly full or too small"
      lastTransitionTime: "2026-12-29T06:00:20.454347709Z"
      observedGeneration: 1
    - type: "ResourcesRequested"
      status: "True"
      reason: "RequestsSet"
      message: "Every pod requests CPU and memory"
      lastTransitionTime: "2026-12-29T06:00:22Z"
      observedGeneration: 1
    - type: "FaultTolerant"
      status: "True"
      reason: "VotersSpread"
      message: "The set survives the loss of any one Kubernetes node"
      lastTransitionTime: "2026-12-29T06:00:55.515865866Z"
      observedGeneration: 1
    - type: "Obstructed"
      status: "False"
      reason: "NoObstacle"
      message: "No action of the operator fails or hangs"
      lastTransitionTime: "2026-12-29T06:00:22.901972826Z"
      observedGeneration: 1
    - type: "Stalled"
      status: "False"
      reason: "NotStalled"
      message: "No user action is required"
      lastTransitionTime: "2026-12-29T06:00:22.901972826Z"
      observedGeneration: 1
    - type: "Reconciling"
      status: "False"
      reason: "Idle"
      message: "No change is under way"
      lastTransitionTime: "2026-12-29T06:00:55.793609175Z"
      observedGeneration: 1
    - type: "MemoryAvailable"
      status: "True"
      reason: "NotFull"
      message: "The master has memory for writes"
      lastTransitionTime: "2026-12-29T06:00:53.689200735Z"
      observedGeneration: 1
    - type: "MaxMemoryFits"
      status: "True"
      reason: "NotCapped"
      message: "maxmemory is 8966 MiB"
      lastTransitionTime: "2026-12-29T06:00:53.689200735Z"
      observedGeneration: 1
    acceptedSpec:
      generation: 1
      json: "{\"replicas\":3,\"durability\":\"QuorumFsync\",\"topology\":{\"type\"\
        :\"Star\"},\"failover\":{\"enabled\":true,\"detectionTimeoutMillis\":10000},\"\
        persistence\":{\"enabled\":true,\"size\":\"1Gi\",\"reclaimPolicy\":\"Retain\"\
        },\"resources\":{\"requests\":{\"cpu\":\"100m\"},\"limits\":{\"memory\":\"\
        1Gi\"}},\"terminationGracePeriodSeconds\":30,\"paused\":false,\"hibernated\"\
        :false,\"update\":{\"master\":\"Automatic\",\"stabilizationSeconds\":1},\"\
        services\":{\"type\":\"ClusterIP\"},\"networkPolicy\":{\"enabled\":false},\"\
        podDisruptionBudget\":{\"enabled\":true,\"maxUnavailable\":1},\"nodeFailure\"\
        :{\"replacePodAfterSeconds\":60,\"replaceVolumeAfterSeconds\":600,\"rebalance\"\
        :true}}"
- apiVersion: "v1"
  kind: "Secret"
  metadata:
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/set: "cache"
    name: "cache-auth"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "0fe71516-0f21-49d4-a305-8246f6ef2c4e"
  data:
    password: "anU0ZlREbU5LdlZMWWU5TzZEZkt5cW1ncE9rUnNwYUIwTFR6M3ZZMQ=="
  type: "Opaque"
- apiVersion: "v1"
  kind: "Secret"
  metadata:
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/set: "cache"
    name: "cache-connection"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "8d888b00-9faf-490c-8c57-3504fb2290b6"
  data:
    host: "Y2FjaGUudXBncmFkZWQtMS5zdmM="
    password: "anU0ZlREbU5LdlZMWWU5TzZEZkt5cW1ncE9rUnNwYUIwTFR6M3ZZMQ=="
    port: "NjM3OQ=="
    provider: "cmVkaXNyZXBsaWNhc2V0Lmlv"
    sentinels: "Y2FjaGUtc2VudGluZWwudXBncmFkZWQtMS5zdmM6MjYzNzk="
    type: "cmVkaXM="
    uri: "cmVkaXM6Ly9kZWZhdWx0Omp1NGZURG1OS3ZWTFllOU82RGZLeXFtZ3BPa1JzcGFCMExUejN2WTFAY2FjaGUudXBncmFkZWQtMS5zdmM6NjM3OQ=="
    username: "ZGVmYXVsdA=="
  type: "servicebinding.io/redis"
- apiVersion: "v1"
  kind: "Secret"
  metadata:
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/set: "cache"
    name: "cache-internal"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "fc09df0b-e365-40a8-b82b-09135edcafc4"
  data:
    password: "eFVRN2I3dEkyOUhCQ01LMU5VV2k2MFQ2N0JMYzhnNnhFcFV4bmZRZA=="
  type: "Opaque"
- apiVersion: "v1"
  kind: "Secret"
  metadata:
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/set: "cache"
    name: "cache-profile"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "568488b8-a47a-4825-9607-5e2c457b3a77"
  data:
    backup-passwords: "OGQ5Yzk1MWM1M2M5OTg3YzE2MmI1ZmQ0YTNiYjcwZTM1OWQ3MDIxZDQ4Y2NjZWY2MDkzODYwYjliZjRhNDY0NQ=="
    profile: "c2VyaWFsIDE3OTg1MjQwMTg4MzQKb3B0aW9uYWwtY29uZmlnIHJlcGxpY2FzZXQtc2VudGluZWwtYW5ub3VuY2UtbWFzdGVyLXBvcnQgeWVzCnVzZXIgZGVmYXVsdCB+KiAmKiArQGFsbApwYXNzd29yZCBkZWZhdWx0IDQ0NWJkNDFlMTJmMDVkM2MwOGU2ZDZjYzQ2Nzg4ZDBmYTY2M2EwMTJkNmQyYzcyOTMxYmJkMjRiOTRlNzZkMGEKc2V0LXBhc3N3b3JkIGVGVlJOMkkzZEVreU9VaENRMDFMTVU1VlYyazJNRlEyTjBKTVl6aG5ObmhGY0ZWNGJtWlJaQT09CmVuZAo="
  type: "Opaque"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    annotations:
      argocd.argoproj.io/compare-options: "IgnoreExtraneous"
      argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      redisreplicaset.io/created-for: "4bb56c63-e652-49ff-ad38-b0e076271134 1073741824\
        \ (default)"
      redisreplicaset.io/set-id: "4bb56c63-e652-49ff-ad38-b0e076271134"
    finalizers:
    - "kubernetes.io/pvc-protection"
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-0"
      redisreplicaset.io/set: "cache"
    name: "data-cache-0"
    uid: "6fff7b30-4e01-4b11-9c17-987b8576313d"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "1Gi"
    volumeMode: "Filesystem"
  status:
    phase: "Pending"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    annotations:
      argocd.argoproj.io/compare-options: "IgnoreExtraneous"
      argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      redisreplicaset.io/created-for: "4bb56c63-e652-49ff-ad38-b0e076271134 1073741824\
        \ (default)"
      redisreplicaset.io/set-id: "4bb56c63-e652-49ff-ad38-b0e076271134"
    finalizers:
    - "kubernetes.io/pvc-protection"
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-1"
      redisreplicaset.io/set: "cache"
    name: "data-cache-1"
    uid: "16bf037f-f20b-41df-8857-d19f01e4e951"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "1Gi"
    volumeMode: "Filesystem"
  status:
    phase: "Pending"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    annotations:
      argocd.argoproj.io/compare-options: "IgnoreExtraneous"
      argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      redisreplicaset.io/created-for: "4bb56c63-e652-49ff-ad38-b0e076271134 1073741824\
        \ (default)"
      redisreplicaset.io/set-id: "4bb56c63-e652-49ff-ad38-b0e076271134"
    finalizers:
    - "kubernetes.io/pvc-protection"
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-2"
      redisreplicaset.io/set: "cache"
    name: "data-cache-2"
    uid: "01fce835-fa99-4cbc-85a5-7399a3437caa"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "1Gi"
    volumeMode: "Filesystem"
  status:
    phase: "Pending"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      redisreplicaset.io/base-revision: "99dd5eca52"
      redisreplicaset.io/movable: "true"
    generation: 1
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-0"
      redisreplicaset.io/reachable: "true"
      redisreplicaset.io/revision: "2ad44bc3e8"
      redisreplicaset.io/role: "master"
      redisreplicaset.io/set: "cache"
    name: "cache-0"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "6722f129-ed58-45fe-8d54-786661d13301"
  spec:
    automountServiceAccountToken: false
    containers:
    - args:
      - "--port"
      - "6379"
      - "--dir"
      - "/data"
      - "--admin-port"
      - "9121"
      - "--replicaset-id"
      - "4bb56c63-e652-49ff-ad38-b0e076271134"
      - "--replicaset-master-port"
      - "6378"
      - "--replicaset-sentinel-port"
      - "26379"
      - "--replicaset-name"
      - "cache-0"
      - "--replicaset-password-file"
      - "/etc/rrs-internal/password-in-$(RRS_NODE_NAMESPACE)"
      - "--replicaset-profile-file"
      - "/etc/rrs-profile/profile"
      - "--replicaset-profile-copy"
      - "/dev/shm/profile"
      - "--replicaset-durability"
      - "quorum-fsync"
      - "--replicaset-detection-timeout"
      - "10000"
      - "--replicaset-isolation"
      - "close-writes"
      - "--replicaset-isolation-timeout"
      - "10000"
      - "--repl-diskless-sync-delay"
      - "0"
      - "--save"
      - "3600 1 300 100 60 10000"
      env:
      - name: "RRS_NODE_PASSWORD_FILE"
        value: "/etc/rrs/password"
      - name: "RRS_NODE_NAMESPACE"
        valueFrom:
          fieldRef:
            apiVersion: "v1"
            fieldPath: "metadata.namespace"
      - name: "JDK_JAVA_OPTIONS"
        value: "-Djava.io.tmpdir=/data -Xmx204m -XX:MaxDirectMemorySize=204m"
      image: "registry.example.com/node:old"
      imagePullPolicy: "IfNotPresent"
      livenessProbe:
        failureThreshold: 6
        httpGet:
          path: "/livez"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      name: "node"
      ports:
      - containerPort: 6379
        name: "redis"
        protocol: "TCP"
      - containerPort: 6378
        name: "master"
        protocol: "TCP"
      - containerPort: 26379
        name: "sentinel"
        protocol: "TCP"
      - containerPort: 9121
        name: "admin"
        protocol: "TCP"
      readinessProbe:
        failureThreshold: 2
        httpGet:
          path: "/readyz"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: "1Gi"
        requests:
          cpu: "100m"
          memory: "1Gi"
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - "ALL"
        readOnlyRootFilesystem: true
      startupProbe:
        failureThreshold: 120
        httpGet:
          path: "/livez"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: "FallbackToLogsOnError"
      volumeMounts:
      - mountPath: "/data"
        name: "data"
      - mountPath: "/etc/rrs"
        name: "password"
        readOnly: true
      - mountPath: "/etc/rrs-internal"
        name: "internal"
        readOnly: true
      - mountPath: "/etc/rrs-profile"
        name: "profile"
        readOnly: true
    dnsPolicy: "ClusterFirst"
    enableServiceLinks: false
    hostname: "cache-0"
    preemptionPolicy: "PreemptLowerPriority"
    priority: 0
    restartPolicy: "Always"
    schedulerName: "default-scheduler"
    securityContext:
      fsGroup: 10001
      fsGroupChangePolicy: "OnRootMismatch"
      runAsGroup: 10001
      runAsNonRoot: true
      runAsUser: 10001
      seccompProfile:
        type: "RuntimeDefault"
    serviceAccount: "cache"
    serviceAccountName: "cache"
    subdomain: "cache-nodes"
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: "NoExecute"
      key: "node.kubernetes.io/not-ready"
      operator: "Exists"
      tolerationSeconds: 300
    - effect: "NoExecute"
      key: "node.kubernetes.io/unreachable"
      operator: "Exists"
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          redisreplicaset.io/set: "cache"
      maxSkew: 1
      topologyKey: "kubernetes.io/hostname"
      whenUnsatisfiable: "ScheduleAnyway"
    volumes:
    - name: "data"
      persistentVolumeClaim:
        claimName: "data-cache-0"
    - name: "password"
      secret:
        defaultMode: 288
        items:
        - key: "password"
          path: "password"
        secretName: "cache-auth"
    - name: "internal"
      secret:
        defaultMode: 288
        items:
        - key: "password"
          path: "password-in-upgraded-1"
        secretName: "cache-internal"
    - name: "profile"
      secret:
        defaultMode: 288
        secretName: "cache-profile"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    containerStatuses:
    - containerID: "process://18135"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.3.1"
    podIPs:
    - ip: "10.77.3.1"
    qosClass: "Burstable"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      redisreplicaset.io/base-revision: "99dd5eca52"
      redisreplicaset.io/movable: "true"
    generation: 1
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-1"
      redisreplicaset.io/reachable: "true"
      redisreplicaset.io/revision: "2ad44bc3e8"
      redisreplicaset.io/role: "replica"
      redisreplicaset.io/set: "cache"
    name: "cache-1"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "5c56653c-51a2-4e58-843c-e6fd6594284b"
  spec:
    automountServiceAccountToken: false
    containers:
    - args:
      - "--port"
      - "6379"
      - "--dir"
      - "/data"
      - "--admin-port"
      - "9121"
      - "--replicaset-id"
      - "4bb56c63-e652-49ff-ad38-b0e076271134"
      - "--replicaset-master-port"
      - "6378"
      - "--replicaset-sentinel-port"
      - "26379"
      - "--replicaset-name"
      - "cache-1"
      - "--replicaset-password-file"
      - "/etc/rrs-internal/password-in-$(RRS_NODE_NAMESPACE)"
      - "--replicaset-profile-file"
      - "/etc/rrs-profile/profile"
      - "--replicaset-profile-copy"
      - "/dev/shm/profile"
      - "--replicaset-durability"
      - "quorum-fsync"
      - "--replicaset-detection-timeout"
      - "10000"
      - "--replicaset-isolation"
      - "close-writes"
      - "--replicaset-isolation-timeout"
      - "10000"
      - "--repl-diskless-sync-delay"
      - "0"
      - "--save"
      - "3600 1 300 100 60 10000"
      env:
      - name: "RRS_NODE_PASSWORD_FILE"
        value: "/etc/rrs/password"
      - name: "RRS_NODE_NAMESPACE"
        valueFrom:
          fieldRef:
            apiVersion: "v1"
            fieldPath: "metadata.namespace"
      - name: "JDK_JAVA_OPTIONS"
        value: "-Djava.io.tmpdir=/data -Xmx204m -XX:MaxDirectMemorySize=204m"
      image: "registry.example.com/node:old"
      imagePullPolicy: "IfNotPresent"
      livenessProbe:
        failureThreshold: 6
        httpGet:
          path: "/livez"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      name: "node"
      ports:
      - containerPort: 6379
        name: "redis"
        protocol: "TCP"
      - containerPort: 6378
        name: "master"
        protocol: "TCP"
      - containerPort: 26379
        name: "sentinel"
        protocol: "TCP"
      - containerPort: 9121
        name: "admin"
        protocol: "TCP"
      readinessProbe:
        failureThreshold: 2
        httpGet:
          path: "/readyz"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: "1Gi"
        requests:
          cpu: "100m"
          memory: "1Gi"
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - "ALL"
        readOnlyRootFilesystem: true
      startupProbe:
        failureThreshold: 120
        httpGet:
          path: "/livez"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: "FallbackToLogsOnError"
      volumeMounts:
      - mountPath: "/data"
        name: "data"
      - mountPath: "/etc/rrs"
        name: "password"
        readOnly: true
      - mountPath: "/etc/rrs-internal"
        name: "internal"
        readOnly: true
      - mountPath: "/etc/rrs-profile"
        name: "profile"
        readOnly: true
    dnsPolicy: "ClusterFirst"
    enableServiceLinks: false
    hostname: "cache-1"
    preemptionPolicy: "PreemptLowerPriority"
    priority: 0
    restartPolicy: "Always"
    schedulerName: "default-scheduler"
    securityContext:
      fsGroup: 10001
      fsGroupChangePolicy: "OnRootMismatch"
      runAsGroup: 10001
      runAsNonRoot: true
      runAsUser: 10001
      seccompProfile:
        type: "RuntimeDefault"
    serviceAccount: "cache"
    serviceAccountName: "cache"
    subdomain: "cache-nodes"
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: "NoExecute"
      key: "node.kubernetes.io/not-ready"
      operator: "Exists"
      tolerationSeconds: 300
    - effect: "NoExecute"
      key: "node.kubernetes.io/unreachable"
      operator: "Exists"
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          redisreplicaset.io/set: "cache"
      maxSkew: 1
      topologyKey: "kubernetes.io/hostname"
      whenUnsatisfiable: "ScheduleAnyway"
    volumes:
    - name: "data"
      persistentVolumeClaim:
        claimName: "data-cache-1"
    - name: "password"
      secret:
        defaultMode: 288
        items:
        - key: "password"
          path: "password"
        secretName: "cache-auth"
    - name: "internal"
      secret:
        defaultMode: 288
        items:
        - key: "password"
          path: "password-in-upgraded-1"
        secretName: "cache-internal"
    - name: "profile"
      secret:
        defaultMode: 288
        secretName: "cache-profile"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    containerStatuses:
    - containerID: "process://18239"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.3.2"
    podIPs:
    - ip: "10.77.3.2"
    qosClass: "Burstable"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      redisreplicaset.io/base-revision: "99dd5eca52"
      redisreplicaset.io/movable: "true"
    generation: 1
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-2"
      redisreplicaset.io/reachable: "true"
      redisreplicaset.io/revision: "2ad44bc3e8"
      redisreplicaset.io/role: "replica"
      redisreplicaset.io/set: "cache"
    name: "cache-2"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "4bb56c63-e652-49ff-ad38-b0e076271134"
    uid: "b5a0d0d7-5ee5-4bbf-bce5-0d069e9a885f"
  spec:
    automountServiceAccountToken: false
    containers:
    - args:
      - "--port"
      - "6379"
      - "--dir"
      - "/data"
      - "--admin-port"
      - "9121"
      - "--replicaset-id"
      - "4bb56c63-e652-49ff-ad38-b0e076271134"
      - "--replicaset-master-port"
      - "6378"
      - "--replicaset-sentinel-port"
      - "26379"
      - "--replicaset-name"
      - "cache-2"
      - "--replicaset-password-file"
      - "/etc/rrs-internal/password-in-$(RRS_NODE_NAMESPACE)"
      - "--replicaset-profile-file"
      - "/etc/rrs-profile/profile"
      - "--replicaset-profile-copy"
      - "/dev/shm/profile"
      - "--replicaset-durability"
      - "quorum-fsync"
      - "--replicaset-detection-timeout"
      - "10000"
      - "--replicaset-isolation"
      - "close-writes"
      - "--replicaset-isolation-timeout"
      - "10000"
      - "--repl-diskless-sync-delay"
      - "0"
      - "--save"
      - "3600 1 300 100 60 10000"
      env:
      - name: "RRS_NODE_PASSWORD_FILE"
        value: "/etc/rrs/password"
      - name: "RRS_NODE_NAMESPACE"
        valueFrom:
          fieldRef:
            apiVersion: "v1"
            fieldPath: "metadata.namespace"
      - name: "JDK_JAVA_OPTIONS"
        value: "-Djava.io.tmpdir=/data -Xmx204m -XX:MaxDirectMemorySize=204m"
      image: "registry.example.com/node:old"
      imagePullPolicy: "IfNotPresent"
      livenessProbe:
        failureThreshold: 6
        httpGet:
          path: "/livez"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      name: "node"
      ports:
      - containerPort: 6379
        name: "redis"
        protocol: "TCP"
      - containerPort: 6378
        name: "master"
        protocol: "TCP"
      - containerPort: 26379
        name: "sentinel"
        protocol: "TCP"
      - containerPort: 9121
        name: "admin"
        protocol: "TCP"
      readinessProbe:
        failureThreshold: 2
        httpGet:
          path: "/readyz"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: "1Gi"
        requests:
          cpu: "100m"
          memory: "1Gi"
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - "ALL"
        readOnlyRootFilesystem: true
      startupProbe:
        failureThreshold: 120
        httpGet:
          path: "/livez"
          port: "admin"
          scheme: "HTTP"
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: "FallbackToLogsOnError"
      volumeMounts:
      - mountPath: "/data"
        name: "data"
      - mountPath: "/etc/rrs"
        name: "password"
        readOnly: true
      - mountPath: "/etc/rrs-internal"
        name: "internal"
        readOnly: true
      - mountPath: "/etc/rrs-profile"
        name: "profile"
        readOnly: true
    dnsPolicy: "ClusterFirst"
    enableServiceLinks: false
    hostname: "cache-2"
    preemptionPolicy: "PreemptLowerPriority"
    priority: 0
    restartPolicy: "Always"
    schedulerName: "default-scheduler"
    securityContext:
      fsGroup: 10001
      fsGroupChangePolicy: "OnRootMismatch"
      runAsGroup: 10001
      runAsNonRoot: true
      runAsUser: 10001
      seccompProfile:
        type: "RuntimeDefault"
    serviceAccount: "cache"
    serviceAccountName: "cache"
    subdomain: "cache-nodes"
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: "NoExecute"
      key: "node.kubernetes.io/not-ready"
      operator: "Exists"
      tolerationSeconds: 300
    - effect: "NoExecute"
      key: "node.kubernetes.io/unreachable"
      operator: "Exists"
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          redisreplicaset.io/set: "cache"
      maxSkew: 1
      topologyKey: "kubernetes.io/hostname"
      whenUnsatisfiable: "ScheduleAnyway"
    volumes:
    - name: "data"
      persistentVolumeClaim:
        claimName: "data-cache-2"
    - name: "password"
      secret:
        defaultMode: 288
        items:
        - key: "password"
          path: "password"
        secretName: "cache-auth"
    - name: "internal"
      secret:
        defaultMode: 288
        items:
        - key: "password"
          path: "password-in-upgraded-1"
        secretName: "cache-internal"
    - name: "profile"
      secret:
        defaultMode: 288
        secretName: "cache-profile"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    containerStatuses:
    - containerID: "process://18284"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.3.3"
    podIPs:
    - ip: "10.77.3.3"
    qosClass: "Burstable"
