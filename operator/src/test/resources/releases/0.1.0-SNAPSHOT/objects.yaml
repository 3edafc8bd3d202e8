---
- apiVersion: "redisreplicaset.io/v1alpha1"
  kind: "RedisReplicaSet"
  metadata:
    generation: 2
    name: "cache"
    uid: "300b7918-42b4-46cd-b475-67bede778989"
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
      seen: "upgraded-1"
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
    masterNodeId: "72f2b1f20c958ac25eda423a09d2eb16a4b501be"
    masterEpoch: 1
    masterSince: "2026-12-25T22:00:29.933511595Z"
    voters:
      members:
      - nodeId: "72f2b1f20c958ac25eda423a09d2eb16a4b501be"
        name: "cache-0"
      - nodeId: "991cc537f3a4596c6ef490dd5fc8b60f148e7e53"
        name: "cache-1"
      - nodeId: "3d3e4888c93cad4365aa2cda2afea2d5136b14a7"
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
      nodeId: "72f2b1f20c958ac25eda423a09d2eb16a4b501be"
      runId: "93c190b521e4107b25d9c814d0b264ce03a0d0f9"
    - name: "cache-1"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "0a249429a6"
      nodeId: "991cc537f3a4596c6ef490dd5fc8b60f148e7e53"
      runId: "fafefd7aee846c0cd2ee3fe50b47d1548aafd1c5"
    - name: "cache-2"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "0a249429a6"
      nodeId: "3d3e4888c93cad4365aa2cda2afea2d5136b14a7"
      runId: "766dab163da09b1c1572007d98e430eaea4f30a1"
    conditions:
    - type: "Accepted"
      status: "True"
      reason: "Valid"
      message: "The spec is valid"
      lastTransitionTime: "2026-12-25T22:00:16.526581426Z"
      observedGeneration: 2
    - type: "Ready"
      status: "True"
      reason: "AllNodesReady"
      message: "3 of 3 nodes are ready"
      lastTransitionTime: "2026-12-25T22:00:31.911348338Z"
      observedGeneration: 2
    - type: "MasterAvailable"
      status: "True"
      reason: "MasterServes"
      message: "cache-0 is master of epoch 1"
      lastTransitionTime: "2026-12-25T22:00:31.346366293Z"
      observedGeneration: 2
    - type: "ReplicationHealthy"
      status: "True"
      reason: "AllReplicasSynced"
      message: "2 replicas hold the master's history and follow it"
      lastTransitionTime: "2026-12-25T22:00:31.911348338Z"
      observedGeneration: 2
    - type: "QuorumMet"
      status: "True"
      reason: "VotersAnswer"
      message: "3 of 3 voters answer, 2 are needed"
      lastTransitionTime: "2026-12-25T22:00:31.346366293Z"
      observedGeneration: 2
    - type: "Progressing"
      status: "False"
      reason: "AtRest"
      message: "3 of 3 nodes serve"
      lastTransitionTime: "2026-12-25T22:00:31.911348338Z"
      observedGeneration: 2
    - type: "DataLossRisk"
      status: "False"
      reason: "NoRisk"
      message: "Nothing waits for a person's decision"
      lastTransitionTime: "2026-12-25T22:00:16.526581426Z"
      observedGeneration: 2
    - type: "Paused"
      status: "False"
      reason: "NotPaused"
      message: "The operator looks after the set"
      lastTransitionTime: "2026-12-25T22:00:16.526581426Z"
      observedGeneration: 2
    - type: "ConfigApplied"
      status: "True"
      reason: "ConfigApplied"
      message: "The nodes that serve have the wanted settings, users and passwords"
      lastTransitionTime: "2026-12-25T22:00:16.526581426Z"
      observedGeneration: 2
    - type: "StorageReady"
      status: "True"
      reason: "VolumesHaveRoom"
      message: "No volume is known to be nearly full or too small"
      lastTransitionTime: "2026-12-25T22:00:16.526581426Z"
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
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "7cb99fe1-85fe-44b5-b255-3c24def26d33"
  data:
    password: "bFJseHhiYUdkUlhiWnRJV1ZSR2JJd0dPUGpDV3dXQldCZGlmcU9ndg=="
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
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "8832e7b6-959b-4342-bd2a-d43b6750edcc"
  data:
    host: "Y2FjaGUudXBncmFkZWQtMS5zdmM="
    password: "bFJseHhiYUdkUlhiWnRJV1ZSR2JJd0dPUGpDV3dXQldCZGlmcU9ndg=="
    port: "NjM3OQ=="
    provider: "cmVkaXNyZXBsaWNhc2V0Lmlv"
    sentinels: "Y2FjaGUtc2VudGluZWwudXBncmFkZWQtMS5zdmM6MjYzNzk="
    type: "cmVkaXM="
    uri: "cmVkaXM6Ly9kZWZhdWx0OmxSbHh4YmFHZFJYYlp0SVdWUkdiSXdHT1BqQ1d3V0JXQmRpZnFPZ3ZAY2FjaGUudXBncmFkZWQtMS5zdmM6NjM3OQ=="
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
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "3e3cc443-2fcc-40a8-a1f3-850e450a2a90"
  data:
    password: "WmFkaGNiN0ZBVzh4YWtJOHhwaEZEbnMzd3hneUV5ODJFT3gxWW5sRw=="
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
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "1d0c21da-6170-413c-bc72-df77db55abed"
  data:
    profile: "c2VyaWFsIDE3OTgyMzYwMTYwMTYKdXNlciBkZWZhdWx0IH4qICYqICtAYWxsCnBhc3N3b3JkIGRlZmF1bHQgZWRkMDBlZjZiM2MyM2FmNzlmNmYxNjFiYzVhMTc4NDU4MWM3YWIyYWExNGQ3N2VhODU5MzdhZTUwN2JmZTA5YQpzZXQtcGFzc3dvcmQgV21Ga2FHTmlOMFpCVnpoNFlXdEpPSGh3YUVaRWJuTXpkM2huZVVWNU9ESkZUM2d4V1c1c1J3PT0KZW5kCg=="
  type: "Opaque"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    annotations:
      redisreplicaset.io/set-id: "300b7918-42b4-46cd-b475-67bede778989"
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
    uid: "2d62b77e-8b5b-4cc3-bc36-e58ca0c2778b"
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
      redisreplicaset.io/set-id: "300b7918-42b4-46cd-b475-67bede778989"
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
    uid: "ed1cbce0-2afc-469d-a438-f04020ee5591"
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
      redisreplicaset.io/set-id: "300b7918-42b4-46cd-b475-67bede778989"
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
    uid: "62a6bd23-95fa-4d16-b2e9-0ff61b89d89d"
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
      seen: "upgraded-1"
    name: "cache-0"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "539e17ad-9b5e-4fe2-abfb-cc3b767583ad"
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
      - "300b7918-42b4-46cd-b475-67bede778989"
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
    - containerID: "process://28948"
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
      seen: "upgraded-1"
    name: "cache-1"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "12c0308b-b1f2-4ee6-8f76-6d4294c17b96"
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
      - "300b7918-42b4-46cd-b475-67bede778989"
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
    - containerID: "process://28961"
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
      seen: "upgraded-1"
    name: "cache-2"
    ownerReferences:
    - apiVersion: "redisreplicaset.io/v1alpha1"
      kind: "RedisReplicaSet"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "300b7918-42b4-46cd-b475-67bede778989"
    uid: "74abb2a7-d029-4b0e-814c-e73f83aa9721"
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
      - "300b7918-42b4-46cd-b475-67bede778989"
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
    - containerID: "process://29001"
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
