# Specs that must be accepted. `SpecRules` and a real API server are asked about each; both must take it.
- case: nothing but the defaults
  spec: {}
- case: a verification schedule
  spec: {verification: {schedule: "0 4 * * *"}}
- case: backups to a bucket
  spec: {backup: {schedule: "*/30 1-5 * * MON,FRI", keep: 1, store: {s3: {bucket: b.1, prefix: a/b, endpoint: "http://minio.s3:9000", secretName: k}}}}
- case: backups with an IAM role, a proxy, encryption and Job metadata
  spec:
    backup:
      jobMetadata: {labels: {sidecar.istio.io/inject: "false"}, annotations: {linkerd.io/inject: disabled}}
      store:
        s3: {bucket: b, serviceAccountName: backups, stsEndpoint: "https://sts", virtualHosted: true, proxy: "http://proxy:3128",
             serverSideEncryption: "aws:kms", kmsKeyId: "arn:aws:kms:eu-central-1:123456789012:alias/backups"}
- case: an impossible hour, which only the BackedUp condition reports
  spec: {backup: {schedule: "0 25 * * *", store: {claimName: backups}}}
- case: backups to Azure with a key
  spec: {backup: {store: {azure: {account: acct, container: backups, prefix: /prod/, secretName: k, endpoint: "http://azurite:10000/acct"}}}}
- case: backups to Azure with a workload identity
  spec: {backup: {store: {azure: {account: acct, container: backups, serviceAccountName: s}}}}
- case: backups to Google Cloud Storage
  spec: {backup: {store: {gcs: {bucket: b, prefix: "gs://b/prod/", serviceAccountName: s}}}}
- case: an archive by a pasted URL
  spec: {bootstrap: {fromArchive: {store: {s3: {bucket: b, secretName: k}}, path: " s3://b/prod/shop/carts/ "}}}
- case: a backup by its location in a status
  spec: {bootstrap: {fromBackup: {store: {claimName: c}, path: "PVC c: shop//a.rdb"}}}
- case: a restore by a path
  spec: {bootstrap: {fromBackup: {store: {claimName: backups}, path: shop/cache/a.rdb}}}
- case: a single node
  spec: {replicas: 1}
- case: two nodes, which cannot close writes and elect
  spec: {replicas: 2, failover: {isolation: KeepWriting}}
- case: the largest set
  spec: {replicas: 9}
- case: Quorum with the fewest nodes
  spec: {replicas: 3, durability: Quorum}
- case: QuorumFsync on volumes
  spec: {durability: QuorumFsync, persistence: {enabled: true, size: 1Gi}}
- case: a chain
  spec: {topology: {type: Chain}}
- case: the shortest and the longest timeouts
  spec: {failover: {enabled: false, detectionTimeoutMillis: 200, isolationTimeoutMillis: 60000}}
- case: data loss accepted after a week
  spec: {failover: {acceptDataLossAfterSeconds: 604800}}
- case: the longest busy timeout
  spec: {failover: {busyTimeoutMillis: 3600000}}
- case: a volume of the default class
  spec: {persistence: {enabled: true, size: 10Gi}}
- case: a volume whose size is a plain number
  spec: {persistence: {enabled: true, size: 1073741824}}
- case: a volume of a named class that goes with its node
  spec: {persistence: {enabled: true, size: 1.5Gi, storageClassName: fast, reclaimPolicy: Delete}}
- case: a size without persistence, kept for later
  spec: {persistence: {size: 1Gi}}
- case: directives of all kinds
  spec:
    config:
      maxmemory: 1gb
      maxmemory-policy: allkeys-lru
      save: ""
      client-output-buffer-limit: replica 256mb 64mb 60
      timeout: "0"
      repl-backlog-size: 16mb
      lfu-decay-time: "-1"
- case: the longest config value
  spec: {config: {notify-keyspace-events: "${repeat:512}"}}
- case: a password of the user's
  spec: {auth: {secretRef: {name: my-password}}}
- case: a password under another key
  spec: {auth: {secretRef: {name: my-password, key: redis.password}}}
- case: resources
  spec: {resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1073741824}}}
- case: an image
  spec: {image: "registry.example.com/redisreplicaset/node:0.1.0", imagePullPolicy: Never}
- case: scheduling
  spec:
    nodeSelector: {disk: ssd, "topology.kubernetes.io/zone": a}
    tolerations: [{key: dedicated, operator: Equal, value: redis, effect: NoSchedule}]
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {redisreplicaset.io/set: cache}}
- case: labels and annotations
  spec:
    podLabels: {team: payments, "example.com/tier": gold, empty: ""}
    podAnnotations: {"example.com/note": "any text, of any kind: {}"}
- case: paused
  spec: {paused: true}
- case: a grace period
  spec: {terminationGracePeriodSeconds: 120}
- case: null means left out
  spec: {replicas: null, persistence: null, image: null}
- case: every override of the pods
  spec: {podTemplate: {priorityClassName: high, runtimeClassName: gvisor, schedulerName: a.b, imagePullSecrets: [registry]}}
- case: containers and volumes, with fields that the schema does not name
  spec:
    podTemplate:
      initContainers: [{name: logs, image: a, restartPolicy: Always, resources: {limits: {cpu: 1}}}]
      containers: [{name: b, image: b, ports: [{containerPort: 80, name: web}], volumeMounts: [{name: data, mountPath: /d, readOnly: true}]}]
      volumes: [{name: dumps, emptyDir: {sizeLimit: 1Gi}}]
      volumeMounts: [{name: dumps, mountPath: /database}]
      env: [{name: HOST, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
- case: a sidecar with rights that the restricted standard allows
  spec:
    podTemplate:
      containers:
        - name: a
          image: a
          securityContext: {runAsUser: 1000, privileged: false, readOnlyRootFilesystem: false, capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}, seccompProfile: {type: Localhost, localhostProfile: a}}
- case: both IP families
  spec:
    services: {type: LoadBalancer, ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6, IPv4], loadBalancerSourceRanges: ["fd00::/8"]}
    networkPolicy: {clientCidrs: ["::/0", "2001:db8:0:0:0:0:0:1/128"]}
- case: a node port that is announced
  spec: {services: {type: NodePort, nodePort: 30379, announcedHost: "fd00::1"}}
- case: the longest name
  name: a2345678901234567890123456789012345678901234567890
  spec: {}
- case: TLS by the operator's CA
  spec: {tls: {}}
- case: TLS with further names, beside plain
  spec: {tls: {dnsNames: [cache.example.com, "*.cache.example.com"], allowPlain: true}}
- case: TLS from a Secret, with client certificates
  spec: {tls: {secretName: cache-tls, clientAuth: Required}}
- case: TLS by the operator's CA, with another one for clients
  spec: {tls: {caSecretName: clients, clientAuth: Optional}}
- case: a source by its address alone
  spec: {source: {host: "fd00::7"}}
- case: a source with a user and TLS
  spec: {source: {host: old.example.com, port: 6380, username: importer, secretRef: {name: old}, tls: {caSecretName: old-ca, serverName: redis}}}
- case: no automatic replacement
  spec: {nodeFailure: {replacePodAfterSeconds: 0, replaceVolumeAfterSeconds: 0, rebalance: false}}
- case: a spread over racks
  spec: {topologySpreadConstraints: [{topologyKey: example.com/rack, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}
- {case: only the master exposed, spec: {services: {nodePort: 30379, announcedHost: a.example, master: {type: NodePort, labels: {a: b}}}}}
- {case: only the Service over all nodes exposed, spec: {services: {announcedHost: a.example, loadBalancerSourceRanges: [10.0.0.0/8], allNodes: {type: LoadBalancer}}}}
- {case: aliases and the Service over all nodes, spec: {services: {masterAliases: [redis-master, redis], allNodes: {}}}}
- {case: metadata for all objects and for PVCs, spec: {inheritedMetadata: {labels: {team: shop}, annotations: {a/b: c d}}, pvcMetadata: {labels: {backup: daily}}}}
- {case: a restricted default user without a password, spec: {auth: {defaultUser: {passwordless: true, rules: "~* +@read"}}}}
- {case: config values of every scalar type, spec: {config: {timeout: 300, appendonly: true, maxmemory: 2Gi, latency-tracking-info-percentiles: 99.9, list-max-listpack-size: "-2", save: ""}}}
- {case: a sized archiver, spec: {backup: {store: {claimName: c}, resources: {limits: {cpu: 500m}}, archive: {spoolVolume: {size: 2Gi, storageClassName: fast}}}}}
- {case: an archive with its defaults, spec: {backup: {store: {claimName: c}, archive: {}}}}
- {case: a restore to a local time, spec: {bootstrap: {fromArchive: {store: {claimName: c}, path: a/b, until: {time: "2026-12-29 11:41 Europe/Berlin"}}}}}
- {case: a restore to before a flush, spec: {bootstrap: {fromArchive: {store: {claimName: c}, path: a/b, until: {beforeFlush: 20261229T104107Z-183}}}}}
- {case: a restore to the latest point, spec: {bootstrap: {fromArchive: {store: {claimName: c}, path: a/b}}}}
- {case: encrypted backups, spec: {backup: {store: {claimName: c}, encryption: {recipients: [age1l7pgmlzv3dm2gqqcevl60nhhtkyc6ethuvf42fg9m96v5sgvh3psp8922x]}}}}
- {case: a recipient as age-keygen prints it, spec: {backup: {store: {claimName: c}, encryption: {recipients: ["# public key: age1l7pgmlzv3dm2gqqcevl60nhhtkyc6ethuvf42fg9m96v5sgvh3psp8922x\n"]}}}}
- {case: a restore with private keys, spec: {bootstrap: {fromBackup: {name: b}, decryption: {secretName: age}}}}
