---
- apiVersion: "redisreplicaset.io/v1alpha1"
  kind: "RedisReplicaSet"
  metadata:
    generation: 2
    name: "cache"
    uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
  spec:
    replicas: 3
    durability: "QuorumFsync"
    topology:
      type: "Star"
    failover:
      enabled: true
      detectionTimeoutMillis: 2000
    persistence:
      enabled: true
      size: "1Gi"
      reclaimPolicy: "Retain"
    podLabels:
      seen: "look-b271ce71-b1c4-4c3d-a0b1-be2ee7d589ca"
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
  status:
    observedGeneration: 2
    phase: "Running"
    phaseReason: "3 of 3 nodes serve"
    replicas: 3
    readyReplicas: 3
    selector: "redisreplicaset.io/set=cache"
    epoch: 1
    targetedEpoch: 1
    rootEpoch: 1
    master: "cache-0"
    masterNodeId: "dda5b094a69324748ac200a7c3428b56e3bbee3e"
    masterEpoch: 1
    masterSince: "2026-12-25T23:05:26.465383591Z"
    voters:
      members:
      - nodeId: "dda5b094a69324748ac200a7c3428b56e3bbee3e"
        name: "cache-0"
      - nodeId: "ac853ee60da6f039301273f2f5c8f1ecad7047e0"
        name: "cache-1"
      - nodeId: "3612a985dfcfed5e34db731131282654f21d0dd9"
        name: "cache-2"
      writeQuorum: 2
    failovers: 0
    image: "registry.example.com/node:old"
    revision: "0a249429a6"
    updatedReplicas: 3
    durability: "QuorumFsync"
    nodes:
    - name: "cache-0"
      role: "master"
      ready: true
      linkStatus: "none"
      intact: true
      revision: "0a249429a6"
      nodeId: "dda5b094a69324748ac200a7c3428b56e3bbee3e"
      runId: "3d549d858c47588ee2a2e3a63c685f91be2a3d7f"
    - name: "cache-1"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "0a249429a6"
      nodeId: "ac853ee60da6f039301273f2f5c8f1ecad7047e0"
      runId: "cf83fc673757190e93d94b22d3c4641c7e57fa3c"
    - name: "cache-2"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "0a249429a6"
      nodeId: "3612a985dfcfed5e34db731131282654f21d0dd9"
      runId: "4fd50db67aa16e69c2bc080c0234936a8f285590"
    conditions:
    - type: "Accepted"
      status: "True"
      reason: "Valid"
      message: "The spec is valid"
      lastTransitionTime: "2026-12-25T23:05:20.770998229Z"
      observedGeneration: 2
    - type: "Ready"
      status: "True"
      reason: "AllNodesReady"
      message: "3 of 3 nodes are ready"
      lastTransitionTime: "2026-12-25T23:05:27.003332668Z"
      observedGeneration: 2
    - type: "MasterAvailable"
      status: "True"
      reason: "MasterServes"
      message: "cache-0 is master of epoch 1"
      lastTransitionTime: "2026-12-25T23:05:26.921150270Z"
      observedGeneration: 2
    - type: "ReplicationHealthy"
      status: "True"
      reason: "AllReplicasSynced"
      message: "2 replicas hold the master's history and follow it"
      lastTransitionTime: "2026-12-25T23:05:27.003332668Z"
      observedGeneration: 2
    - type: "QuorumMet"
      status: "True"
      reason: "VotersAnswer"
      message: "3 of 3 voters answer, 2 are needed"
      lastTransitionTime: "2026-12-25T23:05:26.921150270Z"
      observedGeneration: 2
    - type: "Progressing"
      status: "False"
      reason: "AtRest"
      message: "3 of 3 nodes serve"
      lastTransitionTime: "2026-12-25T23:05:26.921150270Z"
      observedGeneration: 2
    - type: "DataLossRisk"
      status: "False"
      reason: "NoRisk"
      message: "Nothing waits for a person's decision"
      lastTransitionTime: "2026-12-25T23:05:20.770998229Z"
      observedGeneration: 2
    - type: "Paused"
      status: "False"
      reason: "NotPaused"
      message: "The operator looks after the set"
      lastTransitionTime: "2026-12-25T23:05:20.770998229Z"
      observedGeneration: 2
    - type: "ConfigApplied"
      status: "True"
      reason: "ConfigApplied"
      message: "The nodes that serve have the wanted settings, users and passwords"
      lastTransitionTime: "2026-12-25T23:05:20.770998229Z"
      observedGeneration: 2
    - type: "StorageReady"
      status: "True"
      reason: "VolumesHaveRoom"
      message: "No volume is known to be nearly full or too small"
      lastTransitionTime: "2026-12-25T23:05:20.770998229Z"
      observedGeneration: 2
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
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "273e1260-df31-4a5d-a880-da11dcdbfefd"
  data:
    password: "UldERE82YVRWR2czQmRxZWxLVDRSMjVSVXdVdXJ1Y1d4VmtPRTNjcw=="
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
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "a9f80be1-3d47-4293-a0f3-da87981c555a"
  data:
    host: "Y2FjaGUudXBncmFkZWQtMS5zdmM="
    password: "UldERE82YVRWR2czQmRxZWxLVDRSMjVSVXdVdXJ1Y1d4VmtPRTNjcw=="
    port: "NjM3OQ=="
    provider: "cmVkaXNyZXBsaWNhc2V0Lmlv"
    sentinels: "Y2FjaGUtc2VudGluZWwudXBncmFkZWQtMS5zdmM6MjYzNzk="
    type: "cmVkaXM="
    uri: "cmVkaXM6Ly9kZWZhdWx0OlJXRERPNmFUVkdnM0JkcWVsS1Q0UjI1UlV3VXVydWNXeFZrT0UzY3NAY2FjaGUudXBncmFkZWQtMS5zdmM6NjM3OQ=="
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
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "d6396fde-345e-4c2f-becf-47bc5aa4287f"
  data:
    password: "M2YwdGZ5cmpqSVBQampaNFFjRGFlTkZqT29zNWdPZHA5TlVtaG5yYQ=="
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
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "887b8950-7806-4dd4-97b8-11984d6dfc2e"
  data:
    profile: "c2VyaWFsIDE3OTgyMzk5MjA0NjkKdXNlciBkZWZhdWx0IH4qICYqICtAYWxsCnBhc3N3b3JkIGRlZmF1bHQgODAxOGU3NjhjYzU1ODQ2YmU2ZjlmYjVhZDhmODk0ODM4MjVkYTRlZDIwYWVhNjAwMWE5NTVjMjQyZDI1MzMwOApzZXQtcGFzc3dvcmQgTTJZd2RHWjVjbXBxU1ZCUWFtcGFORkZqUkdGbFRrWnFUMjl6TldkUFpIQTVUbFZ0YUc1eVlRPT0KZW5kCg=="
  type: "Opaque"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    annotations:
      redisreplicaset.io/set-id: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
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
    uid: "f19eabb9-4ca9-4566-a517-14c0762eed3a"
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
      redisreplicaset.io/set-id: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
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
    uid: "9c52cd9c-9cd6-468c-b0bd-c39b32f24483"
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
      redisreplicaset.io/set-id: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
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
    uid: "8ce9fa43-b722-4094-9866-05fe5620a062"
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
      redisreplicaset.io/pod-labels: "seen"
    generation: 1
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-0"
      redisreplicaset.io/revision: "0a249429a6"
      redisreplicaset.io/role: "master"
      redisreplicaset.io/set: "cache"
      seen: "look-b271ce71-b1c4-4c3d-a0b1-be2ee7d589ca"
    name: "cache-0"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "887db312-c3c4-4e79-8902-c379285cf487"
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
      - "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
      - "--replicaset-master-port"
      - "6378"
      - "--replicaset-sentinel-port"
      - "26379"
      - "--replicaset-name"
      - "cache-0"
      - "--replicaset-password-file"
      - "/etc/rrs-internal/password"
      - "--replicaset-profile-file"
      - "/etc/rrs-profile/profile"
      - "--replicaset-profile-copy"
      - "/tmp/profile"
      - "--replicaset-durability"
      - "quorum-fsync"
      - "--replicaset-detection-timeout"
      - "2000"
      - "--replicaset-isolation"
      - "close-writes"
      - "--replicaset-isolation-timeout"
      - "2000"
      - "--repl-diskless-sync-delay"
      - "0"
      - "--save"
      - "3600 1 300 100 60 10000"
      env:
      - name: "RRS_NODE_PASSWORD_FILE"
        value: "/etc/rrs/password"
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
      resources: {}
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
      - mountPath: "/tmp"
        name: "tmp"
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
    - emptyDir: {}
      name: "tmp"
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
          path: "password"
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
    - containerID: "process://8414"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.0.1"
    podIPs:
    - ip: "10.77.0.1"
    qosClass: "BestEffort"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      redisreplicaset.io/pod-labels: "seen"
    generation: 1
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-1"
      redisreplicaset.io/revision: "0a249429a6"
      redisreplicaset.io/role: "replica"
      redisreplicaset.io/set: "cache"
      seen: "look-b271ce71-b1c4-4c3d-a0b1-be2ee7d589ca"
    name: "cache-1"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "29bdb383-b975-4f19-a593-4a7a7ec709bf"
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
      - "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
      - "--replicaset-master-port"
      - "6378"
      - "--replicaset-sentinel-port"
      - "26379"
      - "--replicaset-name"
      - "cache-1"
      - "--replicaset-password-file"
      - "/etc/rrs-internal/password"
      - "--replicaset-profile-file"
      - "/etc/rrs-profile/profile"
      - "--replicaset-profile-copy"
      - "/tmp/profile"
      - "--replicaset-durability"
      - "quorum-fsync"
      - "--replicaset-detection-timeout"
      - "2000"
      - "--replicaset-isolation"
      - "close-writes"
      - "--replicaset-isolation-timeout"
      - "2000"
      - "--repl-diskless-sync-delay"
      - "0"
      - "--save"
      - "3600 1 300 100 60 10000"
      env:
      - name: "RRS_NODE_PASSWORD_FILE"
        value: "/etc/rrs/password"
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
      resources: {}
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
      - mountPath: "/tmp"
        name: "tmp"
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
    - emptyDir: {}
      name: "tmp"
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
          path: "password"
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
    - containerID: "process://8431"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.0.2"
    podIPs:
    - ip: "10.77.0.2"
    qosClass: "BestEffort"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      redisreplicaset.io/pod-labels: "seen"
    generation: 1
    labels:
      app.kubernetes.io/component: "data-node"
      app.kubernetes.io/instance: "cache"
      app.kubernetes.io/managed-by: "redisreplicaset-operator"
      app.kubernetes.io/name: "redisreplicaset"
      app.kubernetes.io/part-of: "redisreplicaset"
      redisreplicaset.io/node: "cache-2"
      redisreplicaset.io/revision: "0a249429a6"
      redisreplicaset.io/role: "replica"
      redisreplicaset.io/set: "cache"
      seen: "look-b271ce71-b1c4-4c3d-a0b1-be2ee7d589ca"
    name: "cache-2"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
    uid: "89d333b5-3a62-4fac-af53-cae5009f1b71"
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
      - "0cf3b486-e4da-4bb6-b24b-ed11440a8e89"
      - "--replicaset-master-port"
      - "6378"
      - "--replicaset-sentinel-port"
      - "26379"
      - "--replicaset-name"
      - "cache-2"
      - "--replicaset-password-file"
      - "/etc/rrs-internal/password"
      - "--replicaset-profile-file"
      - "/etc/rrs-profile/profile"
      - "--replicaset-profile-copy"
      - "/tmp/profile"
      - "--replicaset-durability"
      - "quorum-fsync"
      - "--replicaset-detection-timeout"
      - "2000"
      - "--replicaset-isolation"
      - "close-writes"
      - "--replicaset-isolation-timeout"
      - "2000"
      - "--repl-diskless-sync-delay"
      - "0"
      - "--save"
      - "3600 1 300 100 60 10000"
      env:
      - name: "RRS_NODE_PASSWORD_FILE"
        value: "/etc/rrs/password"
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
      resources: {}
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
      - mountPath: "/tmp"
        name: "tmp"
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
    - emptyDir: {}
      name: "tmp"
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
          path: "password"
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
    - containerID: "process://8449"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.0.3"
    podIPs:
    - ip: "10.77.0.3"
    qosClass: "BestEffort"
