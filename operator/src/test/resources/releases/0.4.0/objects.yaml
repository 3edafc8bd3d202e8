---
- apiVersion: "redisreplicaset.io/v1alpha1"
  kind: "RedisReplicaSet"
  metadata:
    generation: 1
    name: "cache"
    uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    masterNodeId: "6076840774efdc9404da1c6b7729a36e11e8ca72"
    masterEpoch: 1
    masterSince: "2026-12-31T23:03:11.429698120Z"
    voters:
      members:
      - nodeId: "6076840774efdc9404da1c6b7729a36e11e8ca72"
        name: "cache-0"
      - nodeId: "22817f0ef8847f78d74448fc40dbd984acbebc40"
        name: "cache-1"
      - nodeId: "e48218242235196a802eed8504995c9b6e3902dd"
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
      nodeId: "6076840774efdc9404da1c6b7729a36e11e8ca72"
      runId: "fd091bbda1c79df4f3e2a8d6f655762ec34d7262"
      backlog:
        reachSeconds: 0
    - name: "cache-1"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "2ad44bc3e8"
      nodeId: "22817f0ef8847f78d74448fc40dbd984acbebc40"
      runId: "44ee314b43ae20a620a88aea77b4a030f7f2f248"
      lastFullSync:
        from: "cache-0"
        reason: "NoHistory"
        attempts: 1
        at: "2026-12-31T23:03:11.672Z"
    - name: "cache-2"
      role: "replica"
      upstream: "cache-0"
      ready: true
      linkStatus: "up"
      intact: true
      revision: "2ad44bc3e8"
      nodeId: "e48218242235196a802eed8504995c9b6e3902dd"
      runId: "d698a3d467f999eced660802b9a70e55d86cb33c"
      lastFullSync:
        from: "cache-0"
        reason: "NoHistory"
        attempts: 1
        at: "2026-12-31T23:03:11.570Z"
    conditions:
    - type: "Accepted"
      status: "True"
      reason: "Valid"
      message: "The spec is valid"
      lastTransitionTime: "2026-12-31T23:03:06.606102569Z"
      observedGeneration: 1
    - type: "Ready"
      status: "True"
      reason: "AllNodesReady"
      message: "3 of 3 nodes are ready"
      lastTransitionTime: "2026-12-31T23:03:12.704071120Z"
      observedGeneration: 1
    - type: "MasterAvailable"
      status: "True"
      reason: "MasterServes"
      message: "cache-0 is master of epoch 1"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
      observedGeneration: 1
    - type: "ReplicationHealthy"
      status: "True"
      reason: "AllReplicasSynced"
      message: "2 replicas are in sync with the master"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
      observedGeneration: 1
    - type: "QuorumMet"
      status: "True"
      reason: "VotersAnswer"
      message: "3 of 3 voters answer, 2 are needed"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
      observedGeneration: 1
    - type: "Progressing"
      status: "False"
      reason: "AtRest"
      message: "3 of 3 nodes serve"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
      observedGeneration: 1
    - type: "DataLossRisk"
      status: "False"
      reason: "NoRisk"
      message: "No data loss is awaiting approval"
      lastTransitionTime: "2026-12-31T23:03:06.606102569Z"
      observedGeneration: 1
    - type: "Paused"
      status: "False"
      reason: "NotPaused"
      message: "Reconciliation is active"
      lastTransitionTime: "2026-12-31T23:03:06.606102569Z"
      observedGeneration: 1
    - type: "ConfigApplied"
      status: "True"
      reason: "ConfigApplied"
      message: "All serving nodes have the desired settings, users and passwords"
      lastTransitionTime: "2026-12-31T23:03:06.606102569Z"
      observedGeneration: 1
    - type: "StorageReady"
      status: "True"
      reason: "VolumesHaveRoom"
      message: "No volume is known to be nearly full or too small"
      lastTransitionTime: "2026-12-31T23:03:06.606102569Z"
      observedGeneration: 1
    - type: "ResourcesRequested"
      status: "True"
      reason: "RequestsSet"
      message: "Every pod requests CPU and memory"
      lastTransitionTime: "2026-12-31T23:03:07Z"
      observedGeneration: 1
    - type: "FaultTolerant"
      status: "True"
      reason: "VotersSpread"
      message: "The set survives the loss of any one Kubernetes node"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
      observedGeneration: 1
    - type: "Obstructed"
      status: "False"
      reason: "NoObstacle"
      message: "No action of the operator fails or hangs"
      lastTransitionTime: "2026-12-31T23:03:07.028884255Z"
      observedGeneration: 1
    - type: "Stalled"
      status: "False"
      reason: "NotStalled"
      message: "No user action is required"
      lastTransitionTime: "2026-12-31T23:03:07.028884255Z"
      observedGeneration: 1
    - type: "Reconciling"
      status: "False"
      reason: "Idle"
      message: "No change is under way"
      lastTransitionTime: "2026-12-31T23:03:12.732087559Z"
      observedGeneration: 1
    - type: "MemoryAvailable"
      status: "True"
      reason: "NotFull"
      message: "The master has memory for writes"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
      observedGeneration: 1
    - type: "MaxMemoryFits"
      status: "True"
      reason: "NotCapped"
      message: "maxmemory is 8966 MiB"
      lastTransitionTime: "2026-12-31T23:03:12.303161534Z"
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "96f073ac-4e6e-4e61-82ec-3629ba0d8b29"
  data:
    password: "aDZVZUtJd2JJeG5FTmlITlV4U3B3TzlVZ2J6TG84S2xuTTBZZXJnTA=="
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "a1024b35-a4a7-4560-b939-62823aac1002"
  data:
    host: "Y2FjaGUudXBncmFkZWQtMS5zdmM="
    password: "aDZVZUtJd2JJeG5FTmlITlV4U3B3TzlVZ2J6TG84S2xuTTBZZXJnTA=="
    port: "NjM3OQ=="
    provider: "cmVkaXNyZXBsaWNhc2V0Lmlv"
    sentinels: "Y2FjaGUtc2VudGluZWwudXBncmFkZWQtMS5zdmM6MjYzNzk="
    type: "cmVkaXM="
    uri: "cmVkaXM6Ly9kZWZhdWx0Omg2VWVLSXdiSXhuRU5pSE5VeFNwd085VWdiekxvOEtsbk0wWWVyZ0xAY2FjaGUudXBncmFkZWQtMS5zdmM6NjM3OQ=="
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "b1f5160d-e80f-4dc9-844d-0fb6fe7ac89d"
  data:
    password: "eDRlQ0FEdVRmc3lWRVVSM0RpbHI3cEp1Ym5pRTdFazZ1TWZubmNnNQ=="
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "e5751698-ea85-4c02-b52a-e3ab7afc4365"
  data:
    backup-passwords: "NzZlYmQzMmNhOWRkODcwNzk1OThlYWY0OGQxOTM4YTM4ZTk0MDMzMWQxZDdlYWRiZDAyMmYyMzYxN2Q0MWY1Zg=="
    profile: "c2VyaWFsIDE3OTg3NTgxODU4OTAKb3B0aW9uYWwtY29uZmlnIHJlcGxpY2FzZXQtc2VudGluZWwtYW5ub3VuY2UtbWFzdGVyLXBvcnQgeWVzCnVzZXIgZGVmYXVsdCB+KiAmKiArQGFsbApwYXNzd29yZCBkZWZhdWx0IGI1YTRjZDlkZGNkYWE4N2E1ZmU3OGI0MjFlZDdlMjU3Mzg2YTIwYzA0ZmNkMmMzMDZkNjM0Mzg4NDg3ZWZmNWQKc2V0LXBhc3N3b3JkIGVEUmxRMEZFZFZSbWMzbFdSVlZTTTBScGJISTNjRXAxWW01cFJUZEZheloxVFdadWJtTm5OUT09CmVuZAo="
  type: "Opaque"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    annotations:
      argocd.argoproj.io/compare-options: "IgnoreExtraneous"
      argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      redisreplicaset.io/created-for: "15a495b2-9647-4913-bd3e-d3505e75311d 1073741824\
        \ (default)"
      redisreplicaset.io/set-id: "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    uid: "fafed073-f0f2-44f4-88e2-6f306d5c4c1a"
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
      redisreplicaset.io/created-for: "15a495b2-9647-4913-bd3e-d3505e75311d 1073741824\
        \ (default)"
      redisreplicaset.io/set-id: "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    uid: "67932963-92cb-4799-8826-6ef133a5b9ec"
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
      redisreplicaset.io/created-for: "15a495b2-9647-4913-bd3e-d3505e75311d 1073741824\
        \ (default)"
      redisreplicaset.io/set-id: "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    uid: "3daf1539-62b2-4fed-9714-0b5c55f6dac1"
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
      config.linkerd.io/opaque-ports: "6378,6379,26379"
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "7f62fb02-9dbf-4f4d-89b7-2630f77415fa"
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
      - "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    - containerID: "process://4604"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.1.1"
    podIPs:
    - ip: "10.77.1.1"
    qosClass: "Burstable"
    startTime: "2026-12-31T23:03:06Z"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      config.linkerd.io/opaque-ports: "6378,6379,26379"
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "03df4aa5-7345-4580-b3b3-537b57a327b0"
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
      - "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    - containerID: "process://4609"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.1.2"
    podIPs:
    - ip: "10.77.1.2"
    qosClass: "Burstable"
    startTime: "2026-12-31T23:03:06Z"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      config.linkerd.io/opaque-ports: "6378,6379,26379"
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
      uid: "15a495b2-9647-4913-bd3e-d3505e75311d"
    uid: "7cbcaae4-435d-41f1-8d08-f872ecc3e3ea"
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
      - "15a495b2-9647-4913-bd3e-d3505e75311d"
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
    - containerID: "process://4616"
      image: "node"
      imageID: "node"
      lastState: {}
      name: "node"
      ready: true
      restartCount: 0
      state: {}
    phase: "Running"
    podIP: "10.77.1.3"
    podIPs:
    - ip: "10.77.1.3"
    qosClass: "Burstable"
    startTime: "2026-12-31T23:03:06Z"
