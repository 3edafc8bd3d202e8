# Made from the classes of io.redisreplicaset.operator.api; CrdDriftTest says how to make it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: redisshardedsets.redisreplicaset.io
spec:
  group: redisreplicaset.io
  names:
    categories:
    - all
    kind: RedisShardedSet
    plural: redisshardedsets
    shortNames:
    - rrsharded
    singular: redisshardedset
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.shards
      name: SHARDS
      priority: 0
      type: integer
    - jsonPath: .status.readyShards
      name: READY
      priority: 0
      type: integer
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - jsonPath: .status.phaseReason
      name: MESSAGE
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "A data set in cluster mode: 16,384 hash slots spread over RedisReplicaSets."
        properties:
          spec:
            description: The desired state.
            properties:
              adopt:
                description: "A running RedisReplicaSet in this namespace that becomes the first shard, with its data, password and CA. The template must equal its spec at that time."
                maxLength: 50
                minLength: 1
                pattern: "^[a-z]([-a-z0-9]{0,48}[a-z0-9])?$"
                type: string
              backup:
                description: "Where backups go, when they are taken, and how many are kept. A backup has all shards as of one instant."
                properties:
                  archive:
                    description: "Archives every write to the store, so that a new set can be restored to any time. {} turns it on with the defaults."
                    properties:
                      intervalSeconds:
                        description: "The time between uploads, and between the restore points of a sharded set. Losing the whole cluster loses about this much. Default: 10."
                        format: int32
                        maximum: 300
                        minimum: 1
                        type: integer
                      retentionHours:
                        description: "How far back the set can be restored. Default: 168, which is a week."
                        format: int32
                        maximum: 840
                        minimum: 1
                        type: integer
                      spoolVolume:
                        description: "Gives the archiver a PVC instead of an emptyDir, so that kubectl drain needs no --delete-emptydir-data. The PVC is deleted with the pod. {} turns it on with the defaults."
                        properties:
                          size:
                            anyOf:
                            - type: integer
                            - type: string
                            description: "Size of the volume. Default: 1Gi."
                            maxLength: 32
                            pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                            x-kubernetes-int-or-string: true
                          storageClassName:
                            description: "StorageClass of the volume. Default: the cluster's default class."
                            maxLength: 253
                            minLength: 1
                            type: string
                        type: object
                    type: object
                  confined:
                    description: "If true, a backup of this set fails if it names another store or has jobMetadata, so its creator cannot choose where the data goes or as which ServiceAccount its Jobs run. Default: false. The Helm value backups.confined turns it on for all sets."
                    type: boolean
                  encryption:
                    description: "Encrypts this set's backups and its archive in the age format, before they leave their pod. A change restarts the archiver. Default: no encryption."
                    properties:
                      recipients:
                        description: "age public keys, such as age1…. The private key of any one of them decrypts a file. A change applies to new files only."
                        items:
                          maxLength: 128
                          pattern: "^\\s*(#\\s*)?([Pp]ublic key:\\s*)?([Aa][Gg][Ee]1[0-9A-Za-z]{58})\\s*$"
                          type: string
                        maxItems: 16
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - recipients
                    type: object
                  jobMetadata:
                    description: "Labels and annotations of new backup Jobs and their pods, and of the archiver. They override inheritedMetadata."
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Annotations to add.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels to add.
                        maxProperties: 32
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .labels
                      message: must be valid labels whose keys are not reserved for the operator
                      rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                    - fieldPath: .annotations
                      message: must have valid annotation keys that are not reserved for the operator
                      rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                  keep:
                    description: "The number of completed scheduled backups to keep; older ones are deleted from the store. On-demand backups are never deleted. Default: 7."
                    format: int32
                    maximum: 365
                    minimum: 1
                    type: integer
                  resources:
                    description: "Requests and limits of new backup Jobs, and of the archiver, which a change restarts. A restore runs with the resources of its data node."
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource limits. The Java heap gets 3/8 of the memory limit. Default: cpu: 1 and memory: 256Mi, each unless requests has it."
                        maxProperties: 16
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource requests. Default: cpu: 100m and memory: 256Mi, each unless limits has it."
                        maxProperties: 16
                        type: object
                    type: object
                  restoreTest:
                    description: "Restores the newest backup or archived point in a Job, and compares the data with what was recorded. {} allows tests on request."
                    properties:
                      decryption:
                        description: The private keys for encrypted backups.
                        properties:
                          secretName:
                            description: "A Secret in the same namespace. Each of its entries is a file of age-keygen, with one or more private keys. Only the container that downloads the files mounts it."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                        - secretName
                        type: object
                      parallelism:
                        description: "How many shards are restored at a time. Default: 1."
                        format: int32
                        maximum: 64
                        minimum: 1
                        type: integer
                      resources:
                        description: "Requests and limits of each Job. Default: those of a data node."
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                              x-kubernetes-int-or-string: true
                            description: "Resource limits of each data node. The memory limit must be 1.2 times the data plus 100 MiB, and at least 1.1 times the data plus 132 MiB. maxmemory defaults to what the limit holds, and a higher one is capped at that."
                            maxProperties: 16
                            type: object
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                              x-kubernetes-int-or-string: true
                            description: "Resource requests of each data node, for example cpu: 500m, memory: 1Gi."
                            maxProperties: 16
                            type: object
                        type: object
                      schedule:
                        description: "A five-field cron expression in UTC, for example \"0 5 * * 0\". The first test starts once there is something to restore. Default: only on request, by the annotation restore-test."
                        maxLength: 128
                        pattern: "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$"
                        type: string
                      source:
                        description: "Backup restores the newest backup, and Archive the latest point of the archive. Default: Archive if the set has one."
                        enum:
                        - Archive
                        - Backup
                        type: string
                      timeoutSeconds:
                        description: "The timeout of one Job. A sharded set has a Job per shard. Default: 3600."
                        format: int32
                        maximum: 86400
                        minimum: 30
                        type: integer
                      volume:
                        description: "The PVC that a Job restores into, which is deleted with its pod. Default: one like a data node's, or an emptyDir for a set without persistence."
                        properties:
                          size:
                            anyOf:
                            - type: integer
                            - type: string
                            description: "Size of the volume, for example 10Gi."
                            maxLength: 32
                            pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                            x-kubernetes-int-or-string: true
                          storageClassName:
                            description: "StorageClass of the volume. Default: the cluster's default class."
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - size
                        type: object
                    type: object
                  schedule:
                    description: "The backup schedule: a five-field cron expression in UTC, for example \"0 3 * * *\". The first backup starts immediately. Default: on-demand backups only."
                    maxLength: 128
                    pattern: "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$"
                    type: string
                  store:
                    description: The bucket or PVC that stores this set's backups.
                    properties:
                      azure:
                        description: A container in Azure Blob Storage.
                        properties:
                          account:
                            description: Name of the storage account.
                            maxLength: 63
                            pattern: "^[a-z0-9]{3,24}$"
                            type: string
                          container:
                            description: Name of the container. It must exist.
                            maxLength: 63
                            pattern: "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$"
                            type: string
                          endpoint:
                            description: "URL of the Blob service. Default: that of the account in Azure's public cloud."
                            maxLength: 253
                            pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$"
                            type: string
                          prefix:
                            description: Name prefix of new backups.
                            maxLength: 256
                            pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                            type: string
                          secretName:
                            description: "A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          serviceAccountName:
                            description: A ServiceAccount whose AKS workload identity is used instead of a key.
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                        - account
                        - container
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .secretName
                          message: is required unless serviceAccountName is set
                          rule: has(self.secretName) || has(self.serviceAccountName)
                      claimName:
                        description: "A PersistentVolumeClaim in the same namespace, which you create and manage."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                        type: string
                      gcs:
                        description: "A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3."
                        properties:
                          bucket:
                            description: Name of the bucket. It must exist.
                            maxLength: 63
                            pattern: "^\\w[-\\w.]*$"
                            type: string
                          prefix:
                            description: Name prefix of new backups.
                            maxLength: 256
                            pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                            type: string
                          serviceAccountName:
                            description: A ServiceAccount whose GKE workload identity may use the bucket.
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                        - bucket
                        - serviceAccountName
                        type: object
                      s3:
                        description: A bucket in S3 or an S3-compatible object store.
                        properties:
                          bucket:
                            description: Name of the bucket. It must exist.
                            maxLength: 63
                            pattern: "^\\w[-\\w.]*$"
                            type: string
                          endpoint:
                            description: "Scheme, host and port of the server. Default: Amazon's for the region."
                            maxLength: 253
                            pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                            type: string
                          kmsKeyId:
                            description: "ID, ARN or alias of the KMS key. Default: the AWS managed key of S3."
                            maxLength: 1024
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$"
                            type: string
                          prefix:
                            description: "Key prefix of new backups, for example clusters/prod."
                            maxLength: 256
                            pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                            type: string
                          proxy:
                            description: "An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and PROXY_PASSWORD in the Secret."
                            maxLength: 253
                            pattern: "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$"
                            type: string
                          region:
                            description: "The region that requests are signed for. Default: us-east-1."
                            maxLength: 63
                            pattern: "^\\w[-\\w.]*$"
                            type: string
                          secretName:
                            description: "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With serviceAccountName it is optional, and its access keys are ignored."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          serverSideEncryption:
                            description: "Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the bucket's setting."
                            maxLength: 63
                            pattern: ^(AES256|aws:kms|aws:kms:dsse)$
                            type: string
                          serviceAccountName:
                            description: "A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity, is used instead of access keys. Backup Jobs and the first pod of a restored set run as it."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          stsEndpoint:
                            description: "Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS."
                            maxLength: 253
                            pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                            type: string
                          virtualHosted:
                            description: "Puts the bucket into the host name instead of the path. Default: false."
                            type: boolean
                        required:
                        - bucket
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .secretName
                          message: is required unless serviceAccountName is set
                          rule: has(self.secretName) || has(self.serviceAccountName)
                        - fieldPath: .stsEndpoint
                          message: needs serviceAccountName
                          rule: '!has(self.stsEndpoint) || has(self.serviceAccountName)'
                        - fieldPath: .kmsKeyId
                          message: needs serverSideEncryption aws:kms or aws:kms:dsse
                          rule: '!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith(''aws:kms''))'
                    type: object
                    x-kubernetes-validations:
                    - message: "must have exactly one of s3, azure, gcs and claimName"
                      rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)"
                  timeoutSeconds:
                    description: "The timeout of one backup attempt. Default: 3600."
                    format: int32
                    maximum: 86400
                    minimum: 30
                    type: integer
                required:
                - store
                type: object
              bootstrap:
                description: "Initial data of a new set. It starts with the shards of the backup, and is then resharded. Ignored once the set has started, and may then be removed."
                properties:
                  decryption:
                    description: "The private keys, if the backup or archive is encrypted."
                    properties:
                      secretName:
                        description: "A Secret in the same namespace. Each of its entries is a file of age-keygen, with one or more private keys. Only the container that downloads the files mounts it."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                        type: string
                    required:
                    - secretName
                    type: object
                  fromArchive:
                    description: "The archive to restore into a new set, up to a point in time."
                    properties:
                      path:
                        description: "The original set's status.archive.path, or <prefix>/<namespace>/<set>."
                        maxLength: 1024
                        pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                        type: string
                      store:
                        description: The bucket or PVC that holds the archive.
                        properties:
                          azure:
                            description: A container in Azure Blob Storage.
                            properties:
                              account:
                                description: Name of the storage account.
                                maxLength: 63
                                pattern: "^[a-z0-9]{3,24}$"
                                type: string
                              container:
                                description: Name of the container. It must exist.
                                maxLength: 63
                                pattern: "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$"
                                type: string
                              endpoint:
                                description: "URL of the Blob service. Default: that of the account in Azure's public cloud."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$"
                                type: string
                              prefix:
                                description: Name prefix of new backups.
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              secretName:
                                description: "A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              serviceAccountName:
                                description: A ServiceAccount whose AKS workload identity is used instead of a key.
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - account
                            - container
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: is required unless serviceAccountName is set
                              rule: has(self.secretName) || has(self.serviceAccountName)
                          claimName:
                            description: "A PersistentVolumeClaim in the same namespace, which you create and manage."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          gcs:
                            description: "A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3."
                            properties:
                              bucket:
                                description: Name of the bucket. It must exist.
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              prefix:
                                description: Name prefix of new backups.
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              serviceAccountName:
                                description: A ServiceAccount whose GKE workload identity may use the bucket.
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - bucket
                            - serviceAccountName
                            type: object
                          s3:
                            description: A bucket in S3 or an S3-compatible object store.
                            properties:
                              bucket:
                                description: Name of the bucket. It must exist.
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              endpoint:
                                description: "Scheme, host and port of the server. Default: Amazon's for the region."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                type: string
                              kmsKeyId:
                                description: "ID, ARN or alias of the KMS key. Default: the AWS managed key of S3."
                                maxLength: 1024
                                pattern: "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$"
                                type: string
                              prefix:
                                description: "Key prefix of new backups, for example clusters/prod."
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              proxy:
                                description: "An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and PROXY_PASSWORD in the Secret."
                                maxLength: 253
                                pattern: "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$"
                                type: string
                              region:
                                description: "The region that requests are signed for. Default: us-east-1."
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              secretName:
                                description: "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With serviceAccountName it is optional, and its access keys are ignored."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              serverSideEncryption:
                                description: "Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the bucket's setting."
                                maxLength: 63
                                pattern: ^(AES256|aws:kms|aws:kms:dsse)$
                                type: string
                              serviceAccountName:
                                description: "A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity, is used instead of access keys. Backup Jobs and the first pod of a restored set run as it."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              stsEndpoint:
                                description: "Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                type: string
                              virtualHosted:
                                description: "Puts the bucket into the host name instead of the path. Default: false."
                                type: boolean
                            required:
                            - bucket
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: is required unless serviceAccountName is set
                              rule: has(self.secretName) || has(self.serviceAccountName)
                            - fieldPath: .stsEndpoint
                              message: needs serviceAccountName
                              rule: '!has(self.stsEndpoint) || has(self.serviceAccountName)'
                            - fieldPath: .kmsKeyId
                              message: needs serverSideEncryption aws:kms or aws:kms:dsse
                              rule: '!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith(''aws:kms''))'
                        type: object
                        x-kubernetes-validations:
                        - message: "must have exactly one of s3, azure, gcs and claimName"
                          rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)"
                      until:
                        description: "The point to restore. Default: the latest."
                        properties:
                          beforeFlush:
                            description: "The id of a FLUSHALL or FLUSHDB, from kubectl rrs archive."
                            maxLength: 40
                            pattern: "^[0-9]{8}T[0-9]{6}Z-[0-9]+$"
                            type: string
                          latest:
                            description: Restores everything that the archive has.
                            type: boolean
                          time:
                            description: "A time with a zone, such as 2026-12-29T10:41:07Z. No later write is restored."
                            maxLength: 128
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: "must have exactly one of time, beforeFlush and latest: true"
                          rule: "[has(self.time), has(self.beforeFlush), has(self.latest) && self.latest].exists_one(x, x)"
                        - fieldPath: .time
                          message: "must be a time with a zone, such as 2026-12-29T10:41:07Z, 2026-12-29 11:41:07 +01:00 or 2026-12-29 11:41 Europe/Berlin. An abbreviation with several meanings, such as CST or IST, is no zone"
                          rule: "!has(self.time) || self.time.matches('(?i)@[0-9]|(^|[^0-9.,])[0-9]{10}([0-9]{3}){0,3}([^0-9]|$)|([0-9]:[0-9]{2}|[t_ ][0-9]{4}|[ap][.]?m).*[+-][0-9]|[a-z]/[a-z]|[^ -~]|([^a-z]|[ap]m)(z|utc?|gmt|coordinated universal time|greenwich mean time|[wce]es?t|bst|msk|[wce]at|sast|pkt|hkt|sgt|[jk]st|wib|wita?|awst|(a[ce]|nz|ak|[emn])[sd]t|[aip]dt|hst|brt)([^a-z]|$)')"
                    required:
                    - path
                    - store
                    type: object
                  fromBackup:
                    description: The backup to restore into a new set. The set has no master until the restore completes.
                    properties:
                      name:
                        description: A RedisReplicaSetBackup in the same namespace. The set waits until that backup has completed.
                        maxLength: 253
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                        type: string
                      path:
                        description: "The backup's full path in the bucket or PVC, including the prefix."
                        maxLength: 1024
                        pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                        type: string
                      sha256:
                        description: "The backup's expected SHA-256 checksum. Default: the value in <path>.sha256."
                        maxLength: 64
                        pattern: "^[0-9a-f]{64}$"
                        type: string
                      store:
                        description: "The bucket or PVC that holds the backup. Use it with path instead of name, for example to restore in another cluster."
                        properties:
                          azure:
                            description: A container in Azure Blob Storage.
                            properties:
                              account:
                                description: Name of the storage account.
                                maxLength: 63
                                pattern: "^[a-z0-9]{3,24}$"
                                type: string
                              container:
                                description: Name of the container. It must exist.
                                maxLength: 63
                                pattern: "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$"
                                type: string
                              endpoint:
                                description: "URL of the Blob service. Default: that of the account in Azure's public cloud."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$"
                                type: string
                              prefix:
                                description: Name prefix of new backups.
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              secretName:
                                description: "A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              serviceAccountName:
                                description: A ServiceAccount whose AKS workload identity is used instead of a key.
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - account
                            - container
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: is required unless serviceAccountName is set
                              rule: has(self.secretName) || has(self.serviceAccountName)
                          claimName:
                            description: "A PersistentVolumeClaim in the same namespace, which you create and manage."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          gcs:
                            description: "A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3."
                            properties:
                              bucket:
                                description: Name of the bucket. It must exist.
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              prefix:
                                description: Name prefix of new backups.
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              serviceAccountName:
                                description: A ServiceAccount whose GKE workload identity may use the bucket.
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - bucket
                            - serviceAccountName
                            type: object
                          s3:
                            description: A bucket in S3 or an S3-compatible object store.
                            properties:
                              bucket:
                                description: Name of the bucket. It must exist.
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              endpoint:
                                description: "Scheme, host and port of the server. Default: Amazon's for the region."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                type: string
                              kmsKeyId:
                                description: "ID, ARN or alias of the KMS key. Default: the AWS managed key of S3."
                                maxLength: 1024
                                pattern: "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$"
                                type: string
                              prefix:
                                description: "Key prefix of new backups, for example clusters/prod."
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              proxy:
                                description: "An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and PROXY_PASSWORD in the Secret."
                                maxLength: 253
                                pattern: "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$"
                                type: string
                              region:
                                description: "The region that requests are signed for. Default: us-east-1."
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              secretName:
                                description: "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With serviceAccountName it is optional, and its access keys are ignored."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              serverSideEncryption:
                                description: "Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the bucket's setting."
                                maxLength: 63
                                pattern: ^(AES256|aws:kms|aws:kms:dsse)$
                                type: string
                              serviceAccountName:
                                description: "A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity, is used instead of access keys. Backup Jobs and the first pod of a restored set run as it."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              stsEndpoint:
                                description: "Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                type: string
                              virtualHosted:
                                description: "Puts the bucket into the host name instead of the path. Default: false."
                                type: boolean
                            required:
                            - bucket
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: is required unless serviceAccountName is set
                              rule: has(self.secretName) || has(self.serviceAccountName)
                            - fieldPath: .stsEndpoint
                              message: needs serviceAccountName
                              rule: '!has(self.stsEndpoint) || has(self.serviceAccountName)'
                            - fieldPath: .kmsKeyId
                              message: needs serverSideEncryption aws:kms or aws:kms:dsse
                              rule: '!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith(''aws:kms''))'
                        type: object
                        x-kubernetes-validations:
                        - message: "must have exactly one of s3, azure, gcs and claimName"
                          rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)"
                    type: object
                    x-kubernetes-validations:
                    - message: "must have either name alone, or store and path"
                      rule: "has(self.name) ? !has(self.store) && !has(self.path) && !has(self.sha256) : has(self.store) && has(self.path)"
                type: object
                x-kubernetes-validations:
                - message: must have either fromBackup or fromArchive
                  rule: has(self.fromBackup) != has(self.fromArchive)
              external:
                description: "Creates <set>-external, a Service with a port per shard, for cluster clients outside the Kubernetes cluster. Adding or removing it is a rolling update."
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: "Annotations of the Service, such as those that a load balancer reads."
                    maxProperties: 32
                    type: object
                  announcedHost:
                    description: "The DNS name or IP address to which external clients are redirected. Required with NodePort. Default: the address that the load balancer was given."
                    maxLength: 253
                    type: string
                  basePort:
                    description: "The entry port. Shard n has the port basePort + 1 + n. Default: 7000 for a LoadBalancer; node ports are chosen by the cluster."
                    format: int32
                    maximum: 65471
                    minimum: 1
                    type: integer
                  labels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: Labels of the Service.
                    maxProperties: 32
                    type: object
                  loadBalancerSourceRanges:
                    description: "Client CIDRs that the load balancer allows. Default: all."
                    items:
                      maxLength: 43
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  type:
                    default: LoadBalancer
                    description: "Type of the Service: LoadBalancer or NodePort."
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .type
                  message: must be LoadBalancer or NodePort
                  rule: self.type != 'ClusterIP'
                - fieldPath: .announcedHost
                  message: "must be a lowercase DNS name or an IP address, and is required with type NodePort"
                  rule: "has(self.announcedHost) ? self.announcedHost.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$|^[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}$') : self.type != 'NodePort'"
                - fieldPath: .loadBalancerSourceRanges
                  message: "needs type LoadBalancer, and every entry must be a CIDR range such as 10.0.0.0/8"
                  rule: "!has(self.loadBalancerSourceRanges) || (self.type == 'LoadBalancer' && self.loadBalancerSourceRanges.all(n, n.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$')))"
                - fieldPath: .labels
                  message: must be valid labels whose keys are not reserved for the operator
                  rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                - fieldPath: .annotations
                  message: must have valid annotation keys that are not reserved for the operator
                  rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
              pausedShards:
                description: "Names of shards to pause, such as orders-s1. They keep serving, but do not fail over and are not updated. Resharding waits for them."
                items:
                  maxLength: 253
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              shards:
                description: "Number of shards. `kubectl scale` changes it, and the slots migrate online."
                format: int32
                maximum: 64
                minimum: 1
                type: integer
              source:
                description: "A node of a Redis Cluster to import into a new set. One shard follows each of its masters. After the cut-over the set serves clients, and is resharded."
                properties:
                  host:
                    description: "Name or address of the source's master, without a port; for a sharded set, of any node of the Redis Cluster. The data nodes connect to it, the operator only for a sharded set."
                    maxLength: 253
                    minLength: 1
                    pattern: "^([A-Za-z0-9][-A-Za-z0-9._]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$"
                    type: string
                  port:
                    default: 6379
                    description: Port of that server.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  secretRef:
                    description: "A Secret of the same namespace that holds the password. Default: no login."
                    properties:
                      key:
                        default: password
                        description: Key of the Secret whose value is the password.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  tls:
                    description: "TLS to the source; {} is enough for a certificate of a public CA."
                    properties:
                      caSecretName:
                        description: "A Secret whose ca.crt has signed the source's certificate. Default: the public CAs in the JVM's trust store."
                        maxLength: 253
                        minLength: 1
                        type: string
                      secretName:
                        description: "A Secret with tls.crt and tls.key, for a source that asks clients for a certificate."
                        maxLength: 253
                        minLength: 1
                        type: string
                      serverName:
                        description: "The name that the source's certificate must have. Default: host; a node of a Redis Cluster may then also have the hostname that it announces, or its IP address if host is one."
                        maxLength: 253
                        minLength: 1
                        pattern: "^([A-Za-z0-9][-A-Za-z0-9._]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$"
                        type: string
                    type: object
                  username:
                    description: "The ACL user to log in as. Default: the user `default`."
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - host
                type: object
                x-kubernetes-validations:
                - fieldPath: .username
                  message: "needs secretRef, the Secret of its password"
                  rule: '!has(self.username) || has(self.secretRef)'
              spreadMasters:
                description: "Whether switchovers keep the masters spread over Kubernetes nodes and zones. Default: status.spreadsMastersByDefault, which is true for a new set."
                type: boolean
              template:
                default:
                  durability: Async
                  failover:
                    detectionTimeoutMillis: 2000
                    enabled: true
                  hibernated: false
                  networkPolicy:
                    enabled: false
                  nodeFailure:
                    rebalance: true
                    replacePodAfterSeconds: 60
                    replaceVolumeAfterSeconds: 600
                  paused: false
                  persistence:
                    enabled: false
                    reclaimPolicy: Retain
                  podDisruptionBudget:
                    enabled: true
                    maxUnavailable: 1
                  replicas: 3
                  services:
                    type: ClusterIP
                  terminationGracePeriodSeconds: 30
                  topology:
                    type: Star
                  update:
                    master: Automatic
                    stabilizationSeconds: 1
                description: The RedisReplicaSet spec of every shard. A change reaches one shard at a time; paused and hibernated reach all at once.
                properties:
                  affinity:
                    description: "Scheduling constraints, as in a pod. They apply in addition to the spread over Kubernetes nodes."
                    properties:
                      nodeAffinity:
                        description: Selects Kubernetes nodes by their labels.
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: "Preferences: the scheduler adds up their weights."
                            items:
                              properties:
                                preference:
                                  description: The preferred Kubernetes nodes.
                                  properties:
                                    matchExpressions:
                                      description: Conditions on labels; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchFields:
                                      description: Conditions on fields of the node; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                weight:
                                  description: "Weight of the preference, 1 to 100."
                                  format: int32
                                  type: integer
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Requirements that the scheduler must meet.
                            properties:
                              nodeSelectorTerms:
                                description: Terms of which one must hold.
                                items:
                                  properties:
                                    matchExpressions:
                                      description: Conditions on labels; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchFields:
                                      description: Conditions on fields of the node; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                maxItems: 64
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                        type: object
                      podAffinity:
                        description: Pods that a data node should run near.
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: "Preferences: the scheduler adds up their weights."
                            items:
                              properties:
                                podAffinityTerm:
                                  description: The pods that the term selects.
                                  properties:
                                    labelSelector:
                                      description: Selects the pods by their labels.
                                      properties:
                                        matchExpressions:
                                          description: Conditions on labels; all must hold.
                                          items:
                                            properties:
                                              key:
                                                description: Name of a label or of a taint.
                                                maxLength: 1024
                                                type: string
                                              operator:
                                                description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                                maxLength: 1024
                                                type: string
                                              values:
                                                description: The values to compare with.
                                                items:
                                                  maxLength: 1024
                                                  type: string
                                                maxItems: 64
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          maxItems: 64
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 1024
                                            type: string
                                          description: Labels and their values; all must hold.
                                          maxProperties: 64
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      description: Labels whose values must be those of the new pod.
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      description: Labels whose values must not be those of the new pod.
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      description: Selects the pods' namespaces by their labels.
                                      properties:
                                        matchExpressions:
                                          description: Conditions on labels; all must hold.
                                          items:
                                            properties:
                                              key:
                                                description: Name of a label or of a taint.
                                                maxLength: 1024
                                                type: string
                                              operator:
                                                description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                                maxLength: 1024
                                                type: string
                                              values:
                                                description: The values to compare with.
                                                items:
                                                  maxLength: 1024
                                                  type: string
                                                maxItems: 64
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          maxItems: 64
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 1024
                                            type: string
                                          description: Labels and their values; all must hold.
                                          maxProperties: 64
                                          type: object
                                      type: object
                                    namespaces:
                                      description: "Names of the pods' namespaces. Default: that of the set."
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    topologyKey:
                                      description: "Node label that defines a topology domain, such as kubernetes.io/hostname."
                                      maxLength: 1024
                                      type: string
                                  type: object
                                weight:
                                  description: "Weight of the preference, 1 to 100."
                                  format: int32
                                  type: integer
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Requirements that the scheduler must meet.
                            items:
                              properties:
                                labelSelector:
                                  description: Selects the pods by their labels.
                                  properties:
                                    matchExpressions:
                                      description: Conditions on labels; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 1024
                                        type: string
                                      description: Labels and their values; all must hold.
                                      maxProperties: 64
                                      type: object
                                  type: object
                                matchLabelKeys:
                                  description: Labels whose values must be those of the new pod.
                                  items:
                                    maxLength: 1024
                                    type: string
                                  maxItems: 64
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  description: Labels whose values must not be those of the new pod.
                                  items:
                                    maxLength: 1024
                                    type: string
                                  maxItems: 64
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  description: Selects the pods' namespaces by their labels.
                                  properties:
                                    matchExpressions:
                                      description: Conditions on labels; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 1024
                                        type: string
                                      description: Labels and their values; all must hold.
                                      maxProperties: 64
                                      type: object
                                  type: object
                                namespaces:
                                  description: "Names of the pods' namespaces. Default: that of the set."
                                  items:
                                    maxLength: 1024
                                    type: string
                                  maxItems: 64
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  description: "Node label that defines a topology domain, such as kubernetes.io/hostname."
                                  maxLength: 1024
                                  type: string
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      podAntiAffinity:
                        description: Pods that a data node should run apart from.
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: "Preferences: the scheduler adds up their weights."
                            items:
                              properties:
                                podAffinityTerm:
                                  description: The pods that the term selects.
                                  properties:
                                    labelSelector:
                                      description: Selects the pods by their labels.
                                      properties:
                                        matchExpressions:
                                          description: Conditions on labels; all must hold.
                                          items:
                                            properties:
                                              key:
                                                description: Name of a label or of a taint.
                                                maxLength: 1024
                                                type: string
                                              operator:
                                                description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                                maxLength: 1024
                                                type: string
                                              values:
                                                description: The values to compare with.
                                                items:
                                                  maxLength: 1024
                                                  type: string
                                                maxItems: 64
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          maxItems: 64
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 1024
                                            type: string
                                          description: Labels and their values; all must hold.
                                          maxProperties: 64
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      description: Labels whose values must be those of the new pod.
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      description: Labels whose values must not be those of the new pod.
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      description: Selects the pods' namespaces by their labels.
                                      properties:
                                        matchExpressions:
                                          description: Conditions on labels; all must hold.
                                          items:
                                            properties:
                                              key:
                                                description: Name of a label or of a taint.
                                                maxLength: 1024
                                                type: string
                                              operator:
                                                description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                                maxLength: 1024
                                                type: string
                                              values:
                                                description: The values to compare with.
                                                items:
                                                  maxLength: 1024
                                                  type: string
                                                maxItems: 64
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          maxItems: 64
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 1024
                                            type: string
                                          description: Labels and their values; all must hold.
                                          maxProperties: 64
                                          type: object
                                      type: object
                                    namespaces:
                                      description: "Names of the pods' namespaces. Default: that of the set."
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    topologyKey:
                                      description: "Node label that defines a topology domain, such as kubernetes.io/hostname."
                                      maxLength: 1024
                                      type: string
                                  type: object
                                weight:
                                  description: "Weight of the preference, 1 to 100."
                                  format: int32
                                  type: integer
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Requirements that the scheduler must meet.
                            items:
                              properties:
                                labelSelector:
                                  description: Selects the pods by their labels.
                                  properties:
                                    matchExpressions:
                                      description: Conditions on labels; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 1024
                                        type: string
                                      description: Labels and their values; all must hold.
                                      maxProperties: 64
                                      type: object
                                  type: object
                                matchLabelKeys:
                                  description: Labels whose values must be those of the new pod.
                                  items:
                                    maxLength: 1024
                                    type: string
                                  maxItems: 64
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  description: Labels whose values must not be those of the new pod.
                                  items:
                                    maxLength: 1024
                                    type: string
                                  maxItems: 64
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  description: Selects the pods' namespaces by their labels.
                                  properties:
                                    matchExpressions:
                                      description: Conditions on labels; all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: Name of a label or of a taint.
                                            maxLength: 1024
                                            type: string
                                          operator:
                                            description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                            maxLength: 1024
                                            type: string
                                          values:
                                            description: The values to compare with.
                                            items:
                                              maxLength: 1024
                                              type: string
                                            maxItems: 64
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 1024
                                        type: string
                                      description: Labels and their values; all must hold.
                                      maxProperties: 64
                                      type: object
                                  type: object
                                namespaces:
                                  description: "Names of the pods' namespaces. Default: that of the set."
                                  items:
                                    maxLength: 1024
                                    type: string
                                  maxItems: 64
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  description: "Node label that defines a topology domain, such as kubernetes.io/hostname."
                                  maxLength: 1024
                                  type: string
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                    type: object
                  auth:
                    description: Passwords and users.
                    properties:
                      defaultUser:
                        description: The user `default`. A change is applied without a restart.
                        properties:
                          passwordless:
                            description: "If true, every client that can reach the set is logged in as the user `default`, without a password. All other users still need theirs. Default: false."
                            type: boolean
                          rules:
                            description: "Rules for keys, channels and commands in ACL SETUSER syntax, for example `~* &* +@all -@admin`. No passwords. Default: `~* &* +@all`."
                            maxLength: 1024
                            minLength: 1
                            pattern: "^([-+~%&(][!-~]*|allkeys|allchannels|allcommands)( ([-+~%&(][!-~]*|allkeys|allchannels|allcommands))*$"
                            type: string
                        type: object
                      rotationGraceSeconds:
                        description: "How long an application's old password stays valid after all data nodes accept the new one. Default: 3600."
                        format: int32
                        maximum: 2592000
                        minimum: 0
                        type: integer
                      secretRef:
                        description: "A Secret in the same namespace that holds the password. Default: the operator creates <set>-auth. To rotate the password, change it in the Secret. Naming another Secret rotates it too, and starts a rolling update."
                        properties:
                          key:
                            default: password
                            description: Key of the Secret whose value is the password.
                            maxLength: 253
                            minLength: 1
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      users:
                        description: ACL users besides `default`. A change is applied without a restart.
                        items:
                          properties:
                            name:
                              description: The name that the user logs in with.
                              maxLength: 64
                              minLength: 1
                              pattern: "^[A-Za-z0-9][A-Za-z0-9_.@-]*$"
                              type: string
                            rules:
                              description: "Rules for keys, channels and commands in ACL SETUSER syntax, for example `~cart:* +@read`. No passwords."
                              maxLength: 1024
                              minLength: 1
                              pattern: "^([-+~%&(][!-~]*|allkeys|allchannels|allcommands)( ([-+~%&(][!-~]*|allkeys|allchannels|allcommands))*$"
                              type: string
                            secretRef:
                              description: A Secret in the same namespace that holds the user's password.
                              properties:
                                key:
                                  default: password
                                  description: Key of the Secret whose value is the password.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the Secret.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              type: object
                          required:
                          - name
                          - rules
                          - secretRef
                          type: object
                          x-kubernetes-validations:
                          - fieldPath: .name
                            message: is reserved for the operator
                            rule: "!(self.name in ['default', 'replicaset'])"
                        maxItems: 32
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                    type: object
                  backup:
                    description: "Where backups go, when they are taken, and how many are kept."
                    properties:
                      archive:
                        description: "Archives every write to the store, so that a new set can be restored to any time. {} turns it on with the defaults."
                        properties:
                          intervalSeconds:
                            description: "The time between uploads, and between the restore points of a sharded set. Losing the whole cluster loses about this much. Default: 10."
                            format: int32
                            maximum: 300
                            minimum: 1
                            type: integer
                          retentionHours:
                            description: "How far back the set can be restored. Default: 168, which is a week."
                            format: int32
                            maximum: 840
                            minimum: 1
                            type: integer
                          spoolVolume:
                            description: "Gives the archiver a PVC instead of an emptyDir, so that kubectl drain needs no --delete-emptydir-data. The PVC is deleted with the pod. {} turns it on with the defaults."
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: "Size of the volume. Default: 1Gi."
                                maxLength: 32
                                pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                                x-kubernetes-int-or-string: true
                              storageClassName:
                                description: "StorageClass of the volume. Default: the cluster's default class."
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                        type: object
                      confined:
                        description: "If true, a backup of this set fails if it names another store or has jobMetadata, so its creator cannot choose where the data goes or as which ServiceAccount its Jobs run. Default: false. The Helm value backups.confined turns it on for all sets."
                        type: boolean
                      encryption:
                        description: "Encrypts this set's backups and its archive in the age format, before they leave their pod. A change restarts the archiver. Default: no encryption."
                        properties:
                          recipients:
                            description: "age public keys, such as age1…. The private key of any one of them decrypts a file. A change applies to new files only."
                            items:
                              maxLength: 128
                              pattern: "^\\s*(#\\s*)?([Pp]ublic key:\\s*)?([Aa][Gg][Ee]1[0-9A-Za-z]{58})\\s*$"
                              type: string
                            maxItems: 16
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - recipients
                        type: object
                      jobMetadata:
                        description: "Labels and annotations of new backup Jobs and their pods, and of the archiver. They override inheritedMetadata."
                        properties:
                          annotations:
                            additionalProperties:
                              maxLength: 4096
                              type: string
                            description: Annotations to add.
                            maxProperties: 32
                            type: object
                          labels:
                            additionalProperties:
                              maxLength: 63
                              type: string
                            description: Labels to add.
                            maxProperties: 32
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .labels
                          message: must be valid labels whose keys are not reserved for the operator
                          rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                        - fieldPath: .annotations
                          message: must have valid annotation keys that are not reserved for the operator
                          rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                      keep:
                        description: "The number of completed scheduled backups to keep; older ones are deleted from the store. On-demand backups are never deleted. Default: 7."
                        format: int32
                        maximum: 365
                        minimum: 1
                        type: integer
                      resources:
                        description: "Requests and limits of new backup Jobs, and of the archiver, which a change restarts. A restore runs with the resources of its data node."
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                              x-kubernetes-int-or-string: true
                            description: "Resource limits. The Java heap gets 3/8 of the memory limit. Default: cpu: 1 and memory: 256Mi, each unless requests has it."
                            maxProperties: 16
                            type: object
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                              x-kubernetes-int-or-string: true
                            description: "Resource requests. Default: cpu: 100m and memory: 256Mi, each unless limits has it."
                            maxProperties: 16
                            type: object
                        type: object
                      restoreTest:
                        description: "Restores the newest backup or archived point in a Job, and compares the data with what was recorded. {} allows tests on request."
                        properties:
                          decryption:
                            description: The private keys for encrypted backups.
                            properties:
                              secretName:
                                description: "A Secret in the same namespace. Each of its entries is a file of age-keygen, with one or more private keys. Only the container that downloads the files mounts it."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - secretName
                            type: object
                          parallelism:
                            description: "How many shards are restored at a time. Default: 1."
                            format: int32
                            maximum: 64
                            minimum: 1
                            type: integer
                          resources:
                            description: "Requests and limits of each Job. Default: those of a data node."
                            properties:
                              limits:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maxLength: 32
                                  pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                                  x-kubernetes-int-or-string: true
                                description: "Resource limits of each data node. The memory limit must be 1.2 times the data plus 100 MiB, and at least 1.1 times the data plus 132 MiB. maxmemory defaults to what the limit holds, and a higher one is capped at that."
                                maxProperties: 16
                                type: object
                              requests:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maxLength: 32
                                  pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                                  x-kubernetes-int-or-string: true
                                description: "Resource requests of each data node, for example cpu: 500m, memory: 1Gi."
                                maxProperties: 16
                                type: object
                            type: object
                          schedule:
                            description: "A five-field cron expression in UTC, for example \"0 5 * * 0\". The first test starts once there is something to restore. Default: only on request, by the annotation restore-test."
                            maxLength: 128
                            pattern: "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$"
                            type: string
                          source:
                            description: "Backup restores the newest backup, and Archive the latest point of the archive. Default: Archive if the set has one."
                            enum:
                            - Archive
                            - Backup
                            type: string
                          timeoutSeconds:
                            description: "The timeout of one Job. A sharded set has a Job per shard. Default: 3600."
                            format: int32
                            maximum: 86400
                            minimum: 30
                            type: integer
                          volume:
                            description: "The PVC that a Job restores into, which is deleted with its pod. Default: one like a data node's, or an emptyDir for a set without persistence."
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: "Size of the volume, for example 10Gi."
                                maxLength: 32
                                pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                                x-kubernetes-int-or-string: true
                              storageClassName:
                                description: "StorageClass of the volume. Default: the cluster's default class."
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - size
                            type: object
                        type: object
                      schedule:
                        description: "The backup schedule: a five-field cron expression in UTC, for example \"0 3 * * *\". The first backup starts immediately. Default: on-demand backups only."
                        maxLength: 128
                        pattern: "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$"
                        type: string
                      store:
                        description: The bucket or PVC that stores this set's backups.
                        properties:
                          azure:
                            description: A container in Azure Blob Storage.
                            properties:
                              account:
                                description: Name of the storage account.
                                maxLength: 63
                                pattern: "^[a-z0-9]{3,24}$"
                                type: string
                              container:
                                description: Name of the container. It must exist.
                                maxLength: 63
                                pattern: "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$"
                                type: string
                              endpoint:
                                description: "URL of the Blob service. Default: that of the account in Azure's public cloud."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$"
                                type: string
                              prefix:
                                description: Name prefix of new backups.
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              secretName:
                                description: "A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              serviceAccountName:
                                description: A ServiceAccount whose AKS workload identity is used instead of a key.
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - account
                            - container
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: is required unless serviceAccountName is set
                              rule: has(self.secretName) || has(self.serviceAccountName)
                          claimName:
                            description: "A PersistentVolumeClaim in the same namespace, which you create and manage."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          gcs:
                            description: "A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3."
                            properties:
                              bucket:
                                description: Name of the bucket. It must exist.
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              prefix:
                                description: Name prefix of new backups.
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              serviceAccountName:
                                description: A ServiceAccount whose GKE workload identity may use the bucket.
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                            required:
                            - bucket
                            - serviceAccountName
                            type: object
                          s3:
                            description: A bucket in S3 or an S3-compatible object store.
                            properties:
                              bucket:
                                description: Name of the bucket. It must exist.
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              endpoint:
                                description: "Scheme, host and port of the server. Default: Amazon's for the region."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                type: string
                              kmsKeyId:
                                description: "ID, ARN or alias of the KMS key. Default: the AWS managed key of S3."
                                maxLength: 1024
                                pattern: "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$"
                                type: string
                              prefix:
                                description: "Key prefix of new backups, for example clusters/prod."
                                maxLength: 256
                                pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                type: string
                              proxy:
                                description: "An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and PROXY_PASSWORD in the Secret."
                                maxLength: 253
                                pattern: "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$"
                                type: string
                              region:
                                description: "The region that requests are signed for. Default: us-east-1."
                                maxLength: 63
                                pattern: "^\\w[-\\w.]*$"
                                type: string
                              secretName:
                                description: "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With serviceAccountName it is optional, and its access keys are ignored."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              serverSideEncryption:
                                description: "Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the bucket's setting."
                                maxLength: 63
                                pattern: ^(AES256|aws:kms|aws:kms:dsse)$
                                type: string
                              serviceAccountName:
                                description: "A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity, is used instead of access keys. Backup Jobs and the first pod of a restored set run as it."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              stsEndpoint:
                                description: "Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS."
                                maxLength: 253
                                pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                type: string
                              virtualHosted:
                                description: "Puts the bucket into the host name instead of the path. Default: false."
                                type: boolean
                            required:
                            - bucket
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: is required unless serviceAccountName is set
                              rule: has(self.secretName) || has(self.serviceAccountName)
                            - fieldPath: .stsEndpoint
                              message: needs serviceAccountName
                              rule: '!has(self.stsEndpoint) || has(self.serviceAccountName)'
                            - fieldPath: .kmsKeyId
                              message: needs serverSideEncryption aws:kms or aws:kms:dsse
                              rule: '!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith(''aws:kms''))'
                        type: object
                        x-kubernetes-validations:
                        - message: "must have exactly one of s3, azure, gcs and claimName"
                          rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)"
                      timeoutSeconds:
                        description: "The timeout of one backup attempt. Default: 3600."
                        format: int32
                        maximum: 86400
                        minimum: 30
                        type: integer
                    required:
                    - store
                    type: object
                  bootstrap:
                    description: "Initial data of a new set. Once the set has started, it is not restored again and may be removed."
                    properties:
                      decryption:
                        description: "The private keys, if the backup or archive is encrypted."
                        properties:
                          secretName:
                            description: "A Secret in the same namespace. Each of its entries is a file of age-keygen, with one or more private keys. Only the container that downloads the files mounts it."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                        - secretName
                        type: object
                      fromArchive:
                        description: "The archive to restore into a new set, up to a point in time."
                        properties:
                          path:
                            description: "The original set's status.archive.path, or <prefix>/<namespace>/<set>."
                            maxLength: 1024
                            pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                            type: string
                          store:
                            description: The bucket or PVC that holds the archive.
                            properties:
                              azure:
                                description: A container in Azure Blob Storage.
                                properties:
                                  account:
                                    description: Name of the storage account.
                                    maxLength: 63
                                    pattern: "^[a-z0-9]{3,24}$"
                                    type: string
                                  container:
                                    description: Name of the container. It must exist.
                                    maxLength: 63
                                    pattern: "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$"
                                    type: string
                                  endpoint:
                                    description: "URL of the Blob service. Default: that of the account in Azure's public cloud."
                                    maxLength: 253
                                    pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$"
                                    type: string
                                  prefix:
                                    description: Name prefix of new backups.
                                    maxLength: 256
                                    pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                    type: string
                                  secretName:
                                    description: "A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt."
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                  serviceAccountName:
                                    description: A ServiceAccount whose AKS workload identity is used instead of a key.
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                - account
                                - container
                                type: object
                                x-kubernetes-validations:
                                - fieldPath: .secretName
                                  message: is required unless serviceAccountName is set
                                  rule: has(self.secretName) || has(self.serviceAccountName)
                              claimName:
                                description: "A PersistentVolumeClaim in the same namespace, which you create and manage."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              gcs:
                                description: "A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3."
                                properties:
                                  bucket:
                                    description: Name of the bucket. It must exist.
                                    maxLength: 63
                                    pattern: "^\\w[-\\w.]*$"
                                    type: string
                                  prefix:
                                    description: Name prefix of new backups.
                                    maxLength: 256
                                    pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                    type: string
                                  serviceAccountName:
                                    description: A ServiceAccount whose GKE workload identity may use the bucket.
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                - bucket
                                - serviceAccountName
                                type: object
                              s3:
                                description: A bucket in S3 or an S3-compatible object store.
                                properties:
                                  bucket:
                                    description: Name of the bucket. It must exist.
                                    maxLength: 63
                                    pattern: "^\\w[-\\w.]*$"
                                    type: string
                                  endpoint:
                                    description: "Scheme, host and port of the server. Default: Amazon's for the region."
                                    maxLength: 253
                                    pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                    type: string
                                  kmsKeyId:
                                    description: "ID, ARN or alias of the KMS key. Default: the AWS managed key of S3."
                                    maxLength: 1024
                                    pattern: "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$"
                                    type: string
                                  prefix:
                                    description: "Key prefix of new backups, for example clusters/prod."
                                    maxLength: 256
                                    pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                    type: string
                                  proxy:
                                    description: "An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and PROXY_PASSWORD in the Secret."
                                    maxLength: 253
                                    pattern: "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$"
                                    type: string
                                  region:
                                    description: "The region that requests are signed for. Default: us-east-1."
                                    maxLength: 63
                                    pattern: "^\\w[-\\w.]*$"
                                    type: string
                                  secretName:
                                    description: "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With serviceAccountName it is optional, and its access keys are ignored."
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                  serverSideEncryption:
                                    description: "Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the bucket's setting."
                                    maxLength: 63
                                    pattern: ^(AES256|aws:kms|aws:kms:dsse)$
                                    type: string
                                  serviceAccountName:
                                    description: "A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity, is used instead of access keys. Backup Jobs and the first pod of a restored set run as it."
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                  stsEndpoint:
                                    description: "Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS."
                                    maxLength: 253
                                    pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                    type: string
                                  virtualHosted:
                                    description: "Puts the bucket into the host name instead of the path. Default: false."
                                    type: boolean
                                required:
                                - bucket
                                type: object
                                x-kubernetes-validations:
                                - fieldPath: .secretName
                                  message: is required unless serviceAccountName is set
                                  rule: has(self.secretName) || has(self.serviceAccountName)
                                - fieldPath: .stsEndpoint
                                  message: needs serviceAccountName
                                  rule: '!has(self.stsEndpoint) || has(self.serviceAccountName)'
                                - fieldPath: .kmsKeyId
                                  message: needs serverSideEncryption aws:kms or aws:kms:dsse
                                  rule: '!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith(''aws:kms''))'
                            type: object
                            x-kubernetes-validations:
                            - message: "must have exactly one of s3, azure, gcs and claimName"
                              rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)"
                          until:
                            description: "The point to restore. Default: the latest."
                            properties:
                              beforeFlush:
                                description: "The id of a FLUSHALL or FLUSHDB, from kubectl rrs archive."
                                maxLength: 40
                                pattern: "^[0-9]{8}T[0-9]{6}Z-[0-9]+$"
                                type: string
                              latest:
                                description: Restores everything that the archive has.
                                type: boolean
                              time:
                                description: "A time with a zone, such as 2026-12-29T10:41:07Z. No later write is restored."
                                maxLength: 128
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: "must have exactly one of time, beforeFlush and latest: true"
                              rule: "[has(self.time), has(self.beforeFlush), has(self.latest) && self.latest].exists_one(x, x)"
                            - fieldPath: .time
                              message: "must be a time with a zone, such as 2026-12-29T10:41:07Z, 2026-12-29 11:41:07 +01:00 or 2026-12-29 11:41 Europe/Berlin. An abbreviation with several meanings, such as CST or IST, is no zone"
                              rule: "!has(self.time) || self.time.matches('(?i)@[0-9]|(^|[^0-9.,])[0-9]{10}([0-9]{3}){0,3}([^0-9]|$)|([0-9]:[0-9]{2}|[t_ ][0-9]{4}|[ap][.]?m).*[+-][0-9]|[a-z]/[a-z]|[^ -~]|([^a-z]|[ap]m)(z|utc?|gmt|coordinated universal time|greenwich mean time|[wce]es?t|bst|msk|[wce]at|sast|pkt|hkt|sgt|[jk]st|wib|wita?|awst|(a[ce]|nz|ak|[emn])[sd]t|[aip]dt|hst|brt)([^a-z]|$)')"
                        required:
                        - path
                        - store
                        type: object
                      fromBackup:
                        description: The backup to restore into a new set. The set has no master until the restore completes.
                        properties:
                          name:
                            description: A RedisReplicaSetBackup in the same namespace. The set waits until that backup has completed.
                            maxLength: 253
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                          path:
                            description: "The backup's full path in the bucket or PVC, including the prefix."
                            maxLength: 1024
                            pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                            type: string
                          sha256:
                            description: "The backup's expected SHA-256 checksum. Default: the value in <path>.sha256."
                            maxLength: 64
                            pattern: "^[0-9a-f]{64}$"
                            type: string
                          store:
                            description: "The bucket or PVC that holds the backup. Use it with path instead of name, for example to restore in another cluster."
                            properties:
                              azure:
                                description: A container in Azure Blob Storage.
                                properties:
                                  account:
                                    description: Name of the storage account.
                                    maxLength: 63
                                    pattern: "^[a-z0-9]{3,24}$"
                                    type: string
                                  container:
                                    description: Name of the container. It must exist.
                                    maxLength: 63
                                    pattern: "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$"
                                    type: string
                                  endpoint:
                                    description: "URL of the Blob service. Default: that of the account in Azure's public cloud."
                                    maxLength: 253
                                    pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$"
                                    type: string
                                  prefix:
                                    description: Name prefix of new backups.
                                    maxLength: 256
                                    pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                    type: string
                                  secretName:
                                    description: "A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt."
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                  serviceAccountName:
                                    description: A ServiceAccount whose AKS workload identity is used instead of a key.
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                - account
                                - container
                                type: object
                                x-kubernetes-validations:
                                - fieldPath: .secretName
                                  message: is required unless serviceAccountName is set
                                  rule: has(self.secretName) || has(self.serviceAccountName)
                              claimName:
                                description: "A PersistentVolumeClaim in the same namespace, which you create and manage."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                type: string
                              gcs:
                                description: "A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3."
                                properties:
                                  bucket:
                                    description: Name of the bucket. It must exist.
                                    maxLength: 63
                                    pattern: "^\\w[-\\w.]*$"
                                    type: string
                                  prefix:
                                    description: Name prefix of new backups.
                                    maxLength: 256
                                    pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                    type: string
                                  serviceAccountName:
                                    description: A ServiceAccount whose GKE workload identity may use the bucket.
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                - bucket
                                - serviceAccountName
                                type: object
                              s3:
                                description: A bucket in S3 or an S3-compatible object store.
                                properties:
                                  bucket:
                                    description: Name of the bucket. It must exist.
                                    maxLength: 63
                                    pattern: "^\\w[-\\w.]*$"
                                    type: string
                                  endpoint:
                                    description: "Scheme, host and port of the server. Default: Amazon's for the region."
                                    maxLength: 253
                                    pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                    type: string
                                  kmsKeyId:
                                    description: "ID, ARN or alias of the KMS key. Default: the AWS managed key of S3."
                                    maxLength: 1024
                                    pattern: "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$"
                                    type: string
                                  prefix:
                                    description: "Key prefix of new backups, for example clusters/prod."
                                    maxLength: 256
                                    pattern: "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*\\w[-\\w.]*(/+\\w[-\\w.]*)*/*[\"']?\\s*$"
                                    type: string
                                  proxy:
                                    description: "An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and PROXY_PASSWORD in the Secret."
                                    maxLength: 253
                                    pattern: "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$"
                                    type: string
                                  region:
                                    description: "The region that requests are signed for. Default: us-east-1."
                                    maxLength: 63
                                    pattern: "^\\w[-\\w.]*$"
                                    type: string
                                  secretName:
                                    description: "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With serviceAccountName it is optional, and its access keys are ignored."
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                  serverSideEncryption:
                                    description: "Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the bucket's setting."
                                    maxLength: 63
                                    pattern: ^(AES256|aws:kms|aws:kms:dsse)$
                                    type: string
                                  serviceAccountName:
                                    description: "A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity, is used instead of access keys. Backup Jobs and the first pod of a restored set run as it."
                                    maxLength: 253
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                  stsEndpoint:
                                    description: "Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS."
                                    maxLength: 253
                                    pattern: "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$"
                                    type: string
                                  virtualHosted:
                                    description: "Puts the bucket into the host name instead of the path. Default: false."
                                    type: boolean
                                required:
                                - bucket
                                type: object
                                x-kubernetes-validations:
                                - fieldPath: .secretName
                                  message: is required unless serviceAccountName is set
                                  rule: has(self.secretName) || has(self.serviceAccountName)
                                - fieldPath: .stsEndpoint
                                  message: needs serviceAccountName
                                  rule: '!has(self.stsEndpoint) || has(self.serviceAccountName)'
                                - fieldPath: .kmsKeyId
                                  message: needs serverSideEncryption aws:kms or aws:kms:dsse
                                  rule: '!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith(''aws:kms''))'
                            type: object
                            x-kubernetes-validations:
                            - message: "must have exactly one of s3, azure, gcs and claimName"
                              rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)"
                        type: object
                        x-kubernetes-validations:
                        - message: "must have either name alone, or store and path"
                          rule: "has(self.name) ? !has(self.store) && !has(self.path) && !has(self.sha256) : has(self.store) && has(self.path)"
                    type: object
                    x-kubernetes-validations:
                    - message: must have either fromBackup or fromArchive
                      rule: has(self.fromBackup) != has(self.fromArchive)
                  config:
                    additionalProperties:
                      maxItems: 0
                      maxLength: 512
                      maxProperties: 0
                      pattern: "^-?([^-\\x00-\\x1f\\x7f][^\\x00-\\x1f\\x7f]*)?$"
                      x-kubernetes-preserve-unknown-fields: true
                    description: "Directives of redis.conf, key to value, for example repl-backlog-size: 64mb. A value is a string, a number or a boolean, and a size may be a quantity such as 2Gi. Keys that the operator owns, such as port, dir and requirepass, are refused by name. A change is tried on one replica and applied without a restart, except for the few keys that are read only at startup."
                    maxProperties: 64
                    type: object
                  durability:
                    default: Async
                    description: "When a write is acknowledged. Async: at once, as Redis does. Quorum: once a majority of the nodes holds the write, so that no failover can lose it; needs three replicas. QuorumFsync: once a majority has it on disk, so that no power cut can lose it either; needs persistence too."
                    enum:
                    - Async
                    - Quorum
                    - QuorumFsync
                    type: string
                  failover:
                    default:
                      detectionTimeoutMillis: 2000
                      enabled: true
                    description: Failure detection and automatic failover.
                    properties:
                      acceptDataLossAfterSeconds:
                        description: "How long an election may stay Blocked before the set continues with the most up-to-date data node that answers, as with the annotation allow-data-loss. This can lose acknowledged writes in every durability mode. The time runs only while a majority of the voters answers or has lost its disks. Default: the set waits for the annotation."
                        format: int32
                        maximum: 604800
                        minimum: 1
                        type: integer
                      busyTimeoutMillis:
                        description: "How long one command or script may run. A busy master keeps its role until then. Past the limit a script that has not written is killed; otherwise the set fails over, and a data node that stays busy is restarted. Never less than detectionTimeoutMillis in effect. Default: 30000."
                        format: int32
                        maximum: 3600000
                        minimum: 1000
                        type: integer
                      detectionTimeoutMillis:
                        default: 2000
                        description: How long a node may be unresponsive before its peers report it down. A closed connection counts at once.
                        format: int32
                        maximum: 60000
                        minimum: 200
                        type: integer
                      enabled:
                        default: true
                        description: Whether a failed master is replaced automatically. When false the set waits for its master to return.
                        type: boolean
                      isolation:
                        description: "What a master does when it cannot reach a majority of its set. CloseWrites refuses reads and writes after the isolation timeout, which bounds what a partition can lose, and has no effect with fewer than three voters; KeepWriting keeps serving. Default: CloseWrites from three replicas up, KeepWriting below."
                        enum:
                        - CloseWrites
                        - KeepWriting
                        type: string
                      isolationTimeoutMillis:
                        description: "How long a master that cannot reach a majority still executes reads and writes. Default: detectionTimeoutMillis."
                        format: int32
                        maximum: 60000
                        minimum: 200
                        type: integer
                      selfElection:
                        description: "Whether the data nodes elect a new master themselves when no operator does, for example while the API server is down. It needs three or more replicas, a majority of which must be up. Changing it restarts no pod. Default: false."
                        type: boolean
                    type: object
                  hibernated:
                    default: false
                    description: "When true all data nodes save and shut down, the master first; PVCs, Services and Secrets are kept. False restarts the set with its data. Requires persistence."
                    type: boolean
                  image:
                    description: "Image of the data node. Default: the one that the operator is configured with, so an upgrade of the operator brings a rolling update."
                    maxLength: 512
                    minLength: 1
                    type: string
                  imagePullPolicy:
                    description: "When the image is pulled. Default: IfNotPresent."
                    enum:
                    - Always
                    - IfNotPresent
                    - Never
                    type: string
                  inheritedMetadata:
                    description: Labels and annotations of every object that the operator creates for the set. A change is applied without a restart.
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Annotations to add.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels to add.
                        maxProperties: 32
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .labels
                      message: must be valid labels whose keys are not reserved for the operator
                      rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                    - fieldPath: .annotations
                      message: must have valid annotation keys that are not reserved for the operator
                      rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                  networkPolicy:
                    default:
                      enabled: false
                    description: A NetworkPolicy that restricts access to the data nodes.
                    properties:
                      clientCidrs:
                        description: "IP ranges of additional clients, as the pods see their addresses."
                        items:
                          maxLength: 43
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      clientNamespaces:
                        description: "Namespaces whose pods may be clients. Default: the set's namespace."
                        items:
                          maxLength: 63
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      clientPodLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: "Labels that a pod of those namespaces must have to be a client. Default: none."
                        maxProperties: 32
                        type: object
                      enabled:
                        default: false
                        description: "Whether a NetworkPolicy admits only the set's nodes, the operator and the clients named here. The health and metrics port stays open."
                        type: boolean
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .clientNamespaces
                      message: every entry must be the name of a namespace
                      rule: "!has(self.clientNamespaces) || self.clientNamespaces.all(n, n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))"
                    - fieldPath: .clientCidrs
                      message: every entry must be a CIDR range such as 10.0.0.0/8 or fd00::/8
                      rule: "!has(self.clientCidrs) || self.clientCidrs.all(n, n.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                    - fieldPath: .clientPodLabels
                      message: must be valid labels
                      rule: "!has(self.clientPodLabels) || self.clientPodLabels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.clientPodLabels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                  nodeFailure:
                    default:
                      rebalance: true
                      replacePodAfterSeconds: 60
                      replaceVolumeAfterSeconds: 600
                    description: What the operator does when a Kubernetes node is lost.
                    properties:
                      rebalance:
                        default: true
                        description: "Whether a data node is moved when it shares a Kubernetes node with so many others that losing that node would block the set, and another node is available."
                        type: boolean
                      replacePodAfterSeconds:
                        default: 60
                        description: How long a data node without a volume may be silent before its pod is replaced. The operator also waits until Kubernetes reports the pod's node as not ready. 0 turns this off.
                        format: int32
                        maximum: 604800
                        minimum: 0
                        type: integer
                      replaceVolumeAfterSeconds:
                        default: 600
                        description: How long a data node whose volume is on a lost Kubernetes node may be silent before it is re-created on a new volume. The old PVC is kept. 0 turns this off.
                        format: int32
                        maximum: 604800
                        minimum: 0
                        type: integer
                    type: object
                  nodeSelector:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: Labels that a Kubernetes node must have to run a data node.
                    maxProperties: 32
                    type: object
                  paused:
                    default: false
                    description: "Suspends reconciliation: no failover, no repair and no other change."
                    type: boolean
                  persistence:
                    default:
                      enabled: false
                      reclaimPolicy: Retain
                    description: Persistent storage of the data nodes.
                    properties:
                      autoGrow:
                        description: Lets the volumes grow by half when one is 85 % full. Their StorageClass must allow expansion.
                        properties:
                          maxSize:
                            anyOf:
                            - type: integer
                            - type: string
                            description: The maximum size to which a PVC is expanded automatically.
                            maxLength: 32
                            pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                            x-kubernetes-int-or-string: true
                        required:
                        - maxSize
                        type: object
                      enabled:
                        default: false
                        description: Whether each node keeps its data on its own PVC. When false the data lives in an emptyDir and is deleted with the pod. Switching it on replaces the members one at a time. It cannot be switched off once the members have volumes.
                        type: boolean
                      fromVolumeSnapshot:
                        description: A VolumeSnapshot in this namespace to restore a new set from. Ignored if the set has already started or finds retained volumes.
                        maxLength: 253
                        type: string
                      reclaimPolicy:
                        default: Retain
                        description: "What happens to a volume when its node or the set is deleted: Retain keeps it, Delete removes it."
                        enum:
                        - Delete
                        - Retain
                        type: string
                      replacedVolumePolicy:
                        description: "What happens to the old PVCs after a change of size or class: Retain keeps them, and Delete removes them once every member has saved the data on its new volume. Default: Retain."
                        enum:
                        - Delete
                        - Retain
                        type: string
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: "Size of each node's volume, for example 10Gi. Raising it expands the volumes; lowering it replaces the larger ones, one member at a time."
                        maxLength: 32
                        pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        description: "StorageClass of the volumes. Default: the cluster's default class. A change replaces the volumes of another class, one member at a time."
                        maxLength: 253
                        minLength: 1
                        type: string
                      volumeSnapshotClassName:
                        description: "VolumeSnapshotClass of the snapshots that the annotation redisreplicaset.io/volume-snapshot asks for. Default: the cluster's default class."
                        maxLength: 253
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .size
                      message: "persistence needs a size, for example 10Gi"
                      rule: '!self.enabled || has(self.size)'
                    - fieldPath: .size
                      message: size must be greater than 0
                      rule: '!has(self.size) || quantity(string(self.size)).isGreaterThan(quantity(''0''))'
                    - fieldPath: .autoGrow
                      message: autoGrow needs persistence.enabled
                      rule: '!has(self.autoGrow) || self.enabled'
                    - fieldPath: .autoGrow.maxSize
                      message: maxSize must be at least size
                      rule: '!has(self.autoGrow) || !has(self.size) || quantity(string(self.autoGrow.maxSize)).compareTo(quantity(string(self.size))) >= 0'
                    - fieldPath: .volumeSnapshotClassName
                      message: "needs persistence.enabled, and must be a lowercase DNS name"
                      rule: "!has(self.volumeSnapshotClassName) || (self.enabled && self.volumeSnapshotClassName.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))"
                    - fieldPath: .fromVolumeSnapshot
                      message: "needs persistence.enabled, and must be a lowercase DNS name"
                      rule: "!has(self.fromVolumeSnapshot) || (self.enabled && self.fromVolumeSnapshot.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))"
                  podAnnotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: Additional annotations of the pods. A change is applied without a restart.
                    maxProperties: 32
                    type: object
                  podDisruptionBudget:
                    default:
                      enabled: true
                      maxUnavailable: 1
                    description: How many nodes may be evicted at a time.
                    properties:
                      enabled:
                        default: true
                        description: Whether the set has a PodDisruptionBudget.
                        type: boolean
                      maxUnavailable:
                        default: 1
                        description: How many data nodes may be evicted at a time. A value above 1 must leave a majority.
                        format: int32
                        maximum: 4
                        minimum: 1
                        type: integer
                    type: object
                  podLabels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: Additional labels of the pods. A change is applied without a restart.
                    maxProperties: 32
                    type: object
                  podTemplate:
                    description: Additional fields of the pods. A change is a rolling update.
                    properties:
                      containers:
                        description: "Sidecar containers, as in a pod. They may mount the volume password, and the volume data read-only. The default securityContext is the data node's restricted one. Privileges, root and hostPort are not allowed."
                        items:
                          properties:
                            image:
                              description: What it runs.
                              maxLength: 1024
                              type: string
                            name:
                              description: "The name, unique within the pod."
                              maxLength: 253
                              type: string
                            ports:
                              description: Where it listens.
                              items:
                                properties:
                                  containerPort:
                                    description: The number of the port.
                                    format: int32
                                    type: integer
                                  hostPort:
                                    description: Refused.
                                    format: int32
                                    type: integer
                                required:
                                - containerPort
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            securityContext:
                              description: Its rights.
                              properties:
                                allowPrivilegeEscalation:
                                  description: Must not be true.
                                  type: boolean
                                appArmorProfile:
                                  description: The AppArmor profile.
                                  properties:
                                    type:
                                      description: Must not be Unconfined.
                                      maxLength: 1024
                                      type: string
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                capabilities:
                                  description: Linux capabilities to add or drop.
                                  properties:
                                    add:
                                      description: None but NET_BIND_SERVICE.
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                privileged:
                                  description: Must not be true.
                                  type: boolean
                                procMount:
                                  description: Must be Default.
                                  maxLength: 1024
                                  type: string
                                runAsNonRoot:
                                  description: Must not be false.
                                  type: boolean
                                runAsUser:
                                  description: Must not be 0.
                                  format: int64
                                  type: integer
                                seLinuxOptions:
                                  description: Its SELinux label.
                                  properties:
                                    type:
                                      description: Refused.
                                      maxLength: 1024
                                      type: string
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                seccompProfile:
                                  description: The seccomp profile.
                                  properties:
                                    type:
                                      description: Must not be Unconfined.
                                      maxLength: 1024
                                      type: string
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              required: []
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            volumeMounts:
                              description: The container's volume mounts.
                              items:
                                properties:
                                  mountPath:
                                    description: The mount path in the container.
                                    maxLength: 1024
                                    type: string
                                  name:
                                    description: The name of the volume.
                                    maxLength: 253
                                    type: string
                                  readOnly:
                                    description: Whether the mount is read-only.
                                    type: boolean
                                required:
                                - mountPath
                                - name
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - image
                          - name
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        maxItems: 16
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      env:
                        description: Additional environment variables of the data node's container.
                        items:
                          properties:
                            name:
                              description: The name of the variable.
                              maxLength: 253
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        maxItems: 32
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      imagePullSecrets:
                        description: Names of the image pull Secrets.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      initContainers:
                        description: "Init containers, as in a pod, with the same restrictions as containers. With restartPolicy Always they are native sidecars, which stop after the data node."
                        items:
                          properties:
                            image:
                              description: What it runs.
                              maxLength: 1024
                              type: string
                            name:
                              description: "The name, unique within the pod."
                              maxLength: 253
                              type: string
                            ports:
                              description: Where it listens.
                              items:
                                properties:
                                  containerPort:
                                    description: The number of the port.
                                    format: int32
                                    type: integer
                                  hostPort:
                                    description: Refused.
                                    format: int32
                                    type: integer
                                required:
                                - containerPort
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            securityContext:
                              description: Its rights.
                              properties:
                                allowPrivilegeEscalation:
                                  description: Must not be true.
                                  type: boolean
                                appArmorProfile:
                                  description: The AppArmor profile.
                                  properties:
                                    type:
                                      description: Must not be Unconfined.
                                      maxLength: 1024
                                      type: string
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                capabilities:
                                  description: Linux capabilities to add or drop.
                                  properties:
                                    add:
                                      description: None but NET_BIND_SERVICE.
                                      items:
                                        maxLength: 1024
                                        type: string
                                      maxItems: 64
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                privileged:
                                  description: Must not be true.
                                  type: boolean
                                procMount:
                                  description: Must be Default.
                                  maxLength: 1024
                                  type: string
                                runAsNonRoot:
                                  description: Must not be false.
                                  type: boolean
                                runAsUser:
                                  description: Must not be 0.
                                  format: int64
                                  type: integer
                                seLinuxOptions:
                                  description: Its SELinux label.
                                  properties:
                                    type:
                                      description: Refused.
                                      maxLength: 1024
                                      type: string
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                seccompProfile:
                                  description: The seccomp profile.
                                  properties:
                                    type:
                                      description: Must not be Unconfined.
                                      maxLength: 1024
                                      type: string
                                  required: []
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              required: []
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            volumeMounts:
                              description: The container's volume mounts.
                              items:
                                properties:
                                  mountPath:
                                    description: The mount path in the container.
                                    maxLength: 1024
                                    type: string
                                  name:
                                    description: The name of the volume.
                                    maxLength: 253
                                    type: string
                                  readOnly:
                                    description: Whether the mount is read-only.
                                    type: boolean
                                required:
                                - mountPath
                                - name
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - image
                          - name
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        maxItems: 16
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      priorityClassName:
                        description: PriorityClass of the pods.
                        maxLength: 253
                        type: string
                      runtimeClassName:
                        description: RuntimeClass of the pods.
                        maxLength: 253
                        type: string
                      schedulerName:
                        description: The scheduler that places the pods.
                        maxLength: 253
                        type: string
                      volumeMounts:
                        description: Where the node's container mounts those volumes.
                        items:
                          properties:
                            mountPath:
                              description: The mount path in the container.
                              maxLength: 1024
                              type: string
                            name:
                              description: The name of the volume.
                              maxLength: 253
                              type: string
                            readOnly:
                              description: Whether the mount is read-only.
                              type: boolean
                          required:
                          - mountPath
                          - name
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      volumes:
                        description: "Additional volumes, as in a pod. hostPath is not allowed."
                        items:
                          properties:
                            hostPath:
                              description: Refused.
                              properties:
                                path:
                                  description: A directory of the Kubernetes node.
                                  maxLength: 1024
                                  type: string
                              required: []
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            name:
                              description: "The name, unique within the pod."
                              maxLength: 253
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        maxItems: 16
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .priorityClassName
                      message: must be a lowercase DNS name
                      rule: "!has(self.priorityClassName) || self.priorityClassName.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    - fieldPath: .runtimeClassName
                      message: must be a lowercase DNS name
                      rule: "!has(self.runtimeClassName) || self.runtimeClassName.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    - fieldPath: .schedulerName
                      message: must be a lowercase DNS name
                      rule: "!has(self.schedulerName) || self.schedulerName.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    - fieldPath: .imagePullSecrets
                      message: every entry must be the name of a Secret
                      rule: "!has(self.imagePullSecrets) || self.imagePullSecrets.all(n, n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))"
                    - fieldPath: .containers
                      message: "a container must not be named node or use port 6378, 6379, 9121 or 26379"
                      rule: "!has(self.containers) || self.containers.all(c, c.name != 'node' && (!has(c.ports) || c.ports.all(p, !(p.containerPort in [6378, 6379, 9121, 26379]))))"
                    - fieldPath: .containers
                      message: "must not mount the volumes internal, profile, tls or tmp, or mount data writable"
                      rule: "!has(self.containers) || self.containers.all(c, !has(c.volumeMounts) || c.volumeMounts.all(m, !(m.name in ['internal', 'profile', 'tls', 'tmp']) && (m.name != 'data' || (has(m.readOnly) && m.readOnly))))"
                    - fieldPath: .initContainers
                      message: "a container must not be named node or use port 6378, 6379, 9121 or 26379"
                      rule: "!has(self.initContainers) || self.initContainers.all(c, c.name != 'node' && (!has(c.ports) || c.ports.all(p, !(p.containerPort in [6378, 6379, 9121, 26379]))))"
                    - fieldPath: .initContainers
                      message: "must not mount the volumes internal, profile, tls or tmp, or mount data writable"
                      rule: "!has(self.initContainers) || self.initContainers.all(c, !has(c.volumeMounts) || c.volumeMounts.all(m, !(m.name in ['internal', 'profile', 'tls', 'tmp']) && (m.name != 'data' || (has(m.readOnly) && m.readOnly))))"
                    - fieldPath: .volumes
                      message: "the names data, password, internal, profile, tls and tmp are reserved for the operator"
                      rule: "!has(self.volumes) || self.volumes.all(v, !(v.name in ['data', 'password', 'internal', 'profile', 'tls', 'tmp']))"
                    - fieldPath: .env
                      message: JDK_JAVA_OPTIONS and names that start with RRS_NODE_ are reserved for the operator
                      rule: "!has(self.env) || self.env.all(v, !v.name.matches('^(RRS_NODE_|JDK_JAVA_OPTIONS$)'))"
                    - fieldPath: .volumeMounts
                      message: "each must name one of podTemplate.volumes, and a path outside /data, /tmp and /etc/rrs*"
                      rule: "!has(self.volumeMounts) || self.volumeMounts.all(m, has(self.volumes) && self.volumes.exists(v, v.name == m.name) && !m.mountPath.matches('^/*((data|tmp)(/|$)|etc/*$|etc/+rrs|$)'))"
                    - fieldPath: .containers
                      message: hostPort is not allowed
                      rule: "!has(self.containers) || self.containers.all(c, !has(c.ports) || c.ports.all(p, !has(p.hostPort) || p.hostPort == 0))"
                    - fieldPath: .containers
                      message: "must not be privileged, allow privilege escalation, run as root, or add a capability other than NET_BIND_SERVICE"
                      rule: "!has(self.containers) || self.containers.all(c, !c.?securityContext.?privileged.orValue(false) && !c.?securityContext.?allowPrivilegeEscalation.orValue(false) && c.?securityContext.?runAsNonRoot.orValue(true) && c.?securityContext.?runAsUser.orValue(1) != 0 && (!has(c.securityContext) || !has(c.securityContext.capabilities) || !has(c.securityContext.capabilities.add) || c.securityContext.capabilities.add.all(a, a == 'NET_BIND_SERVICE')))"
                    - fieldPath: .containers
                      message: "must not have an Unconfined seccomp or AppArmor profile, an SELinux type, or a procMount other than Default"
                      rule: "!has(self.containers) || self.containers.all(c, c.?securityContext.?seccompProfile.?type.orValue('') != 'Unconfined' && c.?securityContext.?appArmorProfile.?type.orValue('') != 'Unconfined' && c.?securityContext.?seLinuxOptions.?type.orValue('') == '' && c.?securityContext.?procMount.orValue('Default') == 'Default')"
                    - fieldPath: .initContainers
                      message: hostPort is not allowed
                      rule: "!has(self.initContainers) || self.initContainers.all(c, !has(c.ports) || c.ports.all(p, !has(p.hostPort) || p.hostPort == 0))"
                    - fieldPath: .initContainers
                      message: "must not be privileged, allow privilege escalation, run as root, or add a capability other than NET_BIND_SERVICE"
                      rule: "!has(self.initContainers) || self.initContainers.all(c, !c.?securityContext.?privileged.orValue(false) && !c.?securityContext.?allowPrivilegeEscalation.orValue(false) && c.?securityContext.?runAsNonRoot.orValue(true) && c.?securityContext.?runAsUser.orValue(1) != 0 && (!has(c.securityContext) || !has(c.securityContext.capabilities) || !has(c.securityContext.capabilities.add) || c.securityContext.capabilities.add.all(a, a == 'NET_BIND_SERVICE')))"
                    - fieldPath: .initContainers
                      message: "must not have an Unconfined seccomp or AppArmor profile, an SELinux type, or a procMount other than Default"
                      rule: "!has(self.initContainers) || self.initContainers.all(c, c.?securityContext.?seccompProfile.?type.orValue('') != 'Unconfined' && c.?securityContext.?appArmorProfile.?type.orValue('') != 'Unconfined' && c.?securityContext.?seLinuxOptions.?type.orValue('') == '' && c.?securityContext.?procMount.orValue('Default') == 'Default')"
                    - fieldPath: .volumes
                      message: hostPath volumes are not allowed
                      rule: "!has(self.volumes) || self.volumes.all(v, !has(v.hostPath))"
                  pvcMetadata:
                    description: "Labels and annotations of the PVCs, existing ones too. They override inheritedMetadata."
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Annotations to add.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels to add.
                        maxProperties: 32
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .labels
                      message: must be valid labels whose keys are not reserved for the operator
                      rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                    - fieldPath: .annotations
                      message: must have valid annotation keys that are not reserved for the operator
                      rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                  replicas:
                    default: 3
                    description: "Number of data nodes, the master included. `kubectl scale` changes it."
                    format: int32
                    maximum: 9
                    minimum: 1
                    type: integer
                  resources:
                    description: Requests and limits of each data node. A set that is created without any gets status.defaultResources.
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource limits of each data node. The memory limit must be 1.2 times the data plus 100 MiB, and at least 1.1 times the data plus 132 MiB. maxmemory defaults to what the limit holds, and a higher one is capped at that."
                        maxProperties: 16
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource requests of each data node, for example cpu: 500m, memory: 1Gi."
                        maxProperties: 16
                        type: object
                    type: object
                  services:
                    default:
                      type: ClusterIP
                    description: The Services that clients connect to.
                    properties:
                      allNodes:
                        description: "Creates <set>-all; {} is enough. It selects all data nodes, and each of them proxies to the master: for load balancers that register targets slowly, and for kubectl port-forward."
                        properties:
                          annotations:
                            additionalProperties:
                              maxLength: 4096
                              type: string
                            description: "Annotations of this Service, in addition to services.annotations."
                            maxProperties: 32
                            type: object
                          labels:
                            additionalProperties:
                              maxLength: 63
                              type: string
                            description: Labels of this Service.
                            maxProperties: 32
                            type: object
                          type:
                            description: "Type of this Service. Default: services.type."
                            enum:
                            - ClusterIP
                            - LoadBalancer
                            - NodePort
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .labels
                          message: must be valid labels whose keys are not reserved for the operator
                          rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                        - fieldPath: .annotations
                          message: must have valid annotation keys that are not reserved for the operator
                          rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: "Annotations of <set>, <set>-ro and <set>-all, such as those that a load balancer reads."
                        maxProperties: 32
                        type: object
                      announcedHost:
                        description: "The name under which clients outside of the cluster reach the master, for the Secret <set>-connection. Default: the address that the load balancer was given."
                        maxLength: 253
                        type: string
                      ipFamilies:
                        description: "The IP families of all Services of the set. Kubernetes does not change the first one of a Service that exists. Default: those of the cluster."
                        items:
                          enum:
                          - IPv4
                          - IPv6
                          type: string
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                      ipFamilyPolicy:
                        description: "Whether all Services of the set have addresses of both IP families. Default: SingleStack."
                        enum:
                        - PreferDualStack
                        - RequireDualStack
                        - SingleStack
                        type: string
                      loadBalancerSourceRanges:
                        description: "Client CIDRs that the load balancers allow. Default: all."
                        items:
                          maxLength: 43
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      master:
                        description: "Settings of <set> alone, the Service of the master."
                        properties:
                          annotations:
                            additionalProperties:
                              maxLength: 4096
                              type: string
                            description: "Annotations of this Service, in addition to services.annotations."
                            maxProperties: 32
                            type: object
                          labels:
                            additionalProperties:
                              maxLength: 63
                              type: string
                            description: Labels of this Service.
                            maxProperties: 32
                            type: object
                          type:
                            description: "Type of this Service. Default: services.type."
                            enum:
                            - ClusterIP
                            - LoadBalancer
                            - NodePort
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .labels
                          message: must be valid labels whose keys are not reserved for the operator
                          rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                        - fieldPath: .annotations
                          message: must have valid annotation keys that are not reserved for the operator
                          rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                      masterAliases:
                        description: Additional names for the master's Service. Each is a ClusterIP Service that selects the master. <set> remains.
                        items:
                          maxLength: 63
                          type: string
                        maxItems: 4
                        type: array
                        x-kubernetes-list-type: atomic
                      nodePort:
                        description: "The node port of <set>. Default: one that the cluster chooses."
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      replicas:
                        description: "Settings of <set>-ro alone, the Service of the replicas."
                        properties:
                          annotations:
                            additionalProperties:
                              maxLength: 4096
                              type: string
                            description: "Annotations of this Service, in addition to services.annotations."
                            maxProperties: 32
                            type: object
                          labels:
                            additionalProperties:
                              maxLength: 63
                              type: string
                            description: Labels of this Service.
                            maxProperties: 32
                            type: object
                          type:
                            description: "Type of this Service. Default: services.type."
                            enum:
                            - ClusterIP
                            - LoadBalancer
                            - NodePort
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .labels
                          message: must be valid labels whose keys are not reserved for the operator
                          rule: "!has(self.labels) || self.labels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                        - fieldPath: .annotations
                          message: must have valid annotation keys that are not reserved for the operator
                          rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                      sentinelAnnouncesMasterPort:
                        description: "Whether the Sentinel port names the master by port 6378, whose connections survive a switchover, instead of 6379. Default: true for a new set; an existing set keeps its setting."
                        type: boolean
                      trafficDistribution:
                        description: "PreferClose: <set>-ro routes to replicas in the client's own zone where there are any. Needs Kubernetes 1.31."
                        enum:
                        - PreferClose
                        type: string
                      type:
                        default: ClusterIP
                        description: Type of each client Service that sets none of its own.
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .annotations
                      message: must have valid annotation keys that are not reserved for the operator
                      rule: "!has(self.annotations) || self.annotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                    - fieldPath: .ipFamilies
                      message: "two families must differ, and need a dual-stack ipFamilyPolicy"
                      rule: "!has(self.ipFamilies) || size(self.ipFamilies) < 2 || (self.ipFamilies[0] != self.ipFamilies[1] && has(self.ipFamilyPolicy) && self.ipFamilyPolicy != 'SingleStack')"
                    - fieldPath: .loadBalancerSourceRanges
                      message: "needs type LoadBalancer, and every entry must be a CIDR range such as 10.0.0.0/8"
                      rule: "!has(self.loadBalancerSourceRanges) || ('LoadBalancer' in [(has(self.master) && has(self.master.type) ? self.master.type : self.type), (has(self.replicas) && has(self.replicas.type) ? self.replicas.type : self.type), (!has(self.allNodes) ? 'ClusterIP' : has(self.allNodes.type) ? self.allNodes.type : self.type)] && self.loadBalancerSourceRanges.all(n, n.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$')))"
                    - fieldPath: .nodePort
                      message: needs type NodePort or LoadBalancer
                      rule: "!has(self.nodePort) || (has(self.master) && has(self.master.type) ? self.master.type : self.type) != 'ClusterIP'"
                    - fieldPath: .announcedHost
                      message: "needs type NodePort or LoadBalancer, and must be a lowercase DNS name or an IP address"
                      rule: "!has(self.announcedHost) || (((has(self.master) && has(self.master.type) ? self.master.type : self.type) != 'ClusterIP' || (!has(self.allNodes) ? 'ClusterIP' : has(self.allNodes.type) ? self.allNodes.type : self.type) != 'ClusterIP') && self.announcedHost.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$|^[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}$'))"
                    - fieldPath: .masterAliases
                      message: "each must be a DNS label that starts with a letter and does not end in -ro, -all, -nodes or -sentinel"
                      rule: "!has(self.masterAliases) || self.masterAliases.all(n, n.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && !n.matches('^.*-(ro|all|nodes|sentinel)$'))"
                  shard:
                    description: Set by the operator on the shards of a RedisShardedSet. Only shard.external can change.
                    properties:
                      external:
                        description: Present if the sharded set has spec.external. Adding or removing it is a rolling update.
                        properties:
                          host:
                            description: "The external host, for the operator's certificate."
                            maxLength: 253
                            type: string
                        type: object
                      index:
                        description: Index of the shard.
                        format: int32
                        maximum: 63
                        minimum: 0
                        type: integer
                      of:
                        description: Name of the RedisShardedSet in this namespace.
                        maxLength: 46
                        minLength: 1
                        pattern: "^[a-z]([-a-z0-9]{0,48}[a-z0-9])?$"
                        type: string
                    required:
                    - index
                    - of
                    type: object
                  source:
                    description: "A Redis, a Valkey or another set to replicate from. This set is read-only until the annotation redisreplicaset.io/cutover. Existing data is replaced only after approval."
                    properties:
                      host:
                        description: "Name or address of the source's master, without a port; for a sharded set, of any node of the Redis Cluster. The data nodes connect to it, the operator only for a sharded set."
                        maxLength: 253
                        minLength: 1
                        pattern: "^([A-Za-z0-9][-A-Za-z0-9._]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$"
                        type: string
                      port:
                        default: 6379
                        description: Port of that server.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      secretRef:
                        description: "A Secret of the same namespace that holds the password. Default: no login."
                        properties:
                          key:
                            default: password
                            description: Key of the Secret whose value is the password.
                            maxLength: 253
                            minLength: 1
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      tls:
                        description: "TLS to the source; {} is enough for a certificate of a public CA."
                        properties:
                          caSecretName:
                            description: "A Secret whose ca.crt has signed the source's certificate. Default: the public CAs in the JVM's trust store."
                            maxLength: 253
                            minLength: 1
                            type: string
                          secretName:
                            description: "A Secret with tls.crt and tls.key, for a source that asks clients for a certificate."
                            maxLength: 253
                            minLength: 1
                            type: string
                          serverName:
                            description: "The name that the source's certificate must have. Default: host; a node of a Redis Cluster may then also have the hostname that it announces, or its IP address if host is one."
                            maxLength: 253
                            minLength: 1
                            pattern: "^([A-Za-z0-9][-A-Za-z0-9._]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$"
                            type: string
                        type: object
                      username:
                        description: "The ACL user to log in as. Default: the user `default`."
                        maxLength: 64
                        minLength: 1
                        type: string
                    required:
                    - host
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .username
                      message: "needs secretRef, the Secret of its password"
                      rule: '!has(self.username) || has(self.secretRef)'
                  terminationGracePeriodSeconds:
                    default: 30
                    description: How long a terminating data node may take to switch over and save its data.
                    format: int32
                    maximum: 3600
                    minimum: 1
                    type: integer
                  tls:
                    description: "TLS for clients, between the nodes and from the operator; {} is enough. Enabling or disabling it on a running set takes three rolling updates. Certificates change without a restart."
                    properties:
                      allowPlain:
                        default: false
                        description: "When true the same ports also accept plaintext clients, for a migration. The data nodes and the operator still use TLS. A change is a rolling update."
                        type: boolean
                      caSecretName:
                        description: "A Secret whose ca.crt is trusted as well: the CA of clients, or that of secretName where that Secret has no ca.crt."
                        maxLength: 253
                        type: string
                      clientAuth:
                        default: None
                        description: "Whether a TLS client must present a certificate from a trusted CA, in addition to its password. Optional verifies one if it is presented. A change is a rolling update."
                        enum:
                        - None
                        - Optional
                        - Required
                        type: string
                      dnsNames:
                        description: "Additional DNS names in the generated certificate, such as a load balancer's. The names of the Services and pods are always included."
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      secretName:
                        description: "A Secret of the same namespace with tls.crt, tls.key and ca.crt, as cert-manager writes it. Default: the operator generates a CA and a certificate, and renews both."
                        maxLength: 253
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .secretName
                      message: must be the name of a Secret
                      rule: "!has(self.secretName) || self.secretName.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    - fieldPath: .caSecretName
                      message: must be the name of a Secret
                      rule: "!has(self.caSecretName) || self.caSecretName.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    - fieldPath: .clientAuth
                      message: "needs secretName or caSecretName: the operator's CA signs no certificates of clients"
                      rule: self.clientAuth == 'None' || has(self.secretName) || has(self.caSecretName)
                    - fieldPath: .dnsNames
                      message: every entry must be a lowercase DNS name
                      rule: "!has(self.dnsNames) || self.dnsNames.all(n, n.matches('^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))"
                    - fieldPath: .dnsNames
                      message: "cannot be combined with secretName: it applies only to the operator's certificate"
                      rule: '!has(self.dnsNames) || size(self.dnsNames) == 0 || !has(self.secretName)'
                  tolerations:
                    description: "Tolerations of the data nodes, as in a pod."
                    items:
                      properties:
                        effect:
                          description: "The taint effect to tolerate. Default: all."
                          maxLength: 1024
                          type: string
                        key:
                          description: Name of a label or of a taint.
                          maxLength: 1024
                          type: string
                        operator:
                          description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                          maxLength: 1024
                          type: string
                        tolerationSeconds:
                          description: "How long a NoExecute taint is tolerated. Default: forever."
                          format: int64
                          type: integer
                        value:
                          description: The taint value to tolerate.
                          maxLength: 1024
                          type: string
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  topology:
                    default:
                      type: Star
                    description: The replication topology.
                    properties:
                      maxFanOut:
                        description: "How many replicas a node of a Tree feeds. While a node is down, the one above it feeds its replicas as well. Default: 2."
                        format: int32
                        maximum: 8
                        minimum: 1
                        type: integer
                      type:
                        default: Star
                        description: "Star: every replica follows the master. Chain: each replica follows the one before it, so the master feeds a single replica. Tree: each node feeds up to maxFanOut replicas. Can be changed at any time; replicas are repointed without a restart."
                        enum:
                        - Chain
                        - Star
                        - Tree
                        type: string
                      zoneSpread:
                        description: "Spreads the nodes evenly over zones. Preferred: where that is possible. Required: a pod waits rather than make the spread uneven. A change is a rolling update."
                        enum:
                        - Preferred
                        - Required
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .maxFanOut
                      message: maxFanOut needs type Tree
                      rule: '!has(self.maxFanOut) || self.type == ''Tree'''
                  topologySpreadConstraints:
                    description: "How the pods are spread, as in a pod. A constraint without a labelSelector selects the pods of this set. One for kubernetes.io/hostname replaces the default spread over Kubernetes nodes, and one for topology.kubernetes.io/zone replaces topology.zoneSpread. A change is a rolling update."
                    items:
                      properties:
                        labelSelector:
                          description: Selects the pods by their labels.
                          properties:
                            matchExpressions:
                              description: Conditions on labels; all must hold.
                              items:
                                properties:
                                  key:
                                    description: Name of a label or of a taint.
                                    maxLength: 1024
                                    type: string
                                  operator:
                                    description: "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."
                                    maxLength: 1024
                                    type: string
                                  values:
                                    description: The values to compare with.
                                    items:
                                      maxLength: 1024
                                      type: string
                                    maxItems: 64
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 1024
                                type: string
                              description: Labels and their values; all must hold.
                              maxProperties: 64
                              type: object
                          type: object
                        matchLabelKeys:
                          description: Labels whose values must be those of the new pod.
                          items:
                            maxLength: 1024
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        maxSkew:
                          description: Maximum difference in pods between two topology domains.
                          format: int32
                          type: integer
                        minDomains:
                          description: Minimum number of topology domains.
                          format: int32
                          type: integer
                        nodeAffinityPolicy:
                          description: "Honor or Ignore: whether only nodes that match the pod count."
                          maxLength: 1024
                          type: string
                        nodeTaintsPolicy:
                          description: "Honor or Ignore: whether only nodes whose taints are tolerated count."
                          maxLength: 1024
                          type: string
                        topologyKey:
                          description: "Node label that defines a topology domain, such as kubernetes.io/hostname."
                          maxLength: 1024
                          type: string
                        whenUnsatisfiable:
                          description: "DoNotSchedule, or ScheduleAnyway."
                          maxLength: 1024
                          type: string
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  update:
                    default:
                      master: Automatic
                      stabilizationSeconds: 1
                    description: The pace of a rolling update.
                    properties:
                      master:
                        default: Automatic
                        description: "Automatic: the master switches over and is replaced after the replicas. Supervised: that step waits until the annotation redisreplicaset.io/approve-master-update names status.revision."
                        enum:
                        - Automatic
                        - Supervised
                        type: string
                      maxLagBytes:
                        description: "No node is replaced while another one is further behind the master than this. Default: being synced is enough."
                        format: int32
                        maximum: 1073741824
                        minimum: 0
                        type: integer
                      stabilizationSeconds:
                        default: 1
                        description: How long all other nodes must have been ready before the next one is replaced.
                        format: int32
                        maximum: 3600
                        minimum: 1
                        type: integer
                    type: object
                  verification:
                    description: When the operator checks that the replicas have the master's data.
                    properties:
                      schedule:
                        description: "A five-field cron expression in UTC, for example \"0 4 * * *\". Default: only on request, by kubectl rrs verify."
                        maxLength: 128
                        pattern: "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$"
                        type: string
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .durability
                  message: Quorum needs 3 replicas or more
                  rule: self.durability == 'Async' || self.replicas >= 3
                - fieldPath: .durability
                  message: QuorumFsync needs persistence.enabled
                  rule: self.durability != 'QuorumFsync' || (has(self.persistence) && self.persistence.enabled)
                - fieldPath: .nodeSelector
                  message: must be valid labels
                  rule: "!has(self.nodeSelector) || self.nodeSelector.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.nodeSelector[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                - fieldPath: .podLabels
                  message: must be valid labels whose keys are not reserved for the operator
                  rule: "!has(self.podLabels) || self.podLabels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/') && self.podLabels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))"
                - fieldPath: .podAnnotations
                  message: must have valid annotation keys that are not reserved for the operator
                  rule: "!has(self.podAnnotations) || self.podAnnotations.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && !k.matches('^(app[.]kubernetes[.]io|([-a-z0-9.]+[.])?redisreplicaset[.]io)/'))"
                - fieldPath: .hibernated
                  message: hibernation needs persistence.enabled
                  rule: '!self.hibernated || self.persistence.enabled'
                - fieldPath: .hibernated
                  message: "hibernation needs the default of shutdown-on-sigterm, which saves"
                  rule: "!self.hibernated || !dyn(self).?config[?'shutdown-on-sigterm'].hasValue()"
                - fieldPath: .bootstrap
                  message: only a new set can be restored
                  rule: '!has(self.bootstrap) || has(oldSelf.bootstrap)'
                - fieldPath: .bootstrap
                  message: "a set can be restored from a backup or from a VolumeSnapshot, but not both"
                  rule: '!has(self.bootstrap) || !has(self.persistence.fromVolumeSnapshot)'
                - fieldPath: .podDisruptionBudget.maxUnavailable
                  message: "must be 1, or leave a majority of the replicas available"
                  rule: self.podDisruptionBudget.maxUnavailable == 1 || 2 * self.podDisruptionBudget.maxUnavailable < self.replicas
                - fieldPath: .topologySpreadConstraints
                  message: "each needs a topologyKey, a maxSkew of 1 or more, and whenUnsatisfiable DoNotSchedule or ScheduleAnyway"
                  rule: "!has(self.topologySpreadConstraints) || self.topologySpreadConstraints.all(c, has(c.topologyKey) && c.topologyKey != '' && has(c.maxSkew) && c.maxSkew >= 1 && has(c.whenUnsatisfiable) && c.whenUnsatisfiable in ['DoNotSchedule', 'ScheduleAnyway'])"
                - fieldPath: ".config['aclfile']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'aclfile'].hasValue()"
                - fieldPath: ".config['admin-bind']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'admin-bind'].hasValue()"
                - fieldPath: ".config['admin-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'admin-port'].hasValue()"
                - fieldPath: ".config['appenddirname']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'appenddirname'].hasValue()"
                - fieldPath: ".config['appendfilename']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'appendfilename'].hasValue()"
                - fieldPath: ".config['bind']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'bind'].hasValue()"
                - fieldPath: ".config['bind-source-addr']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'bind-source-addr'].hasValue()"
                - fieldPath: ".config['cluster-allow-pubsubshard-when-down']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-allow-pubsubshard-when-down'].hasValue()"
                - fieldPath: ".config['cluster-allow-reads-when-down']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-allow-reads-when-down'].hasValue()"
                - fieldPath: ".config['cluster-allow-replica-migration']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-allow-replica-migration'].hasValue()"
                - fieldPath: ".config['cluster-announce-bus-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-bus-port'].hasValue()"
                - fieldPath: ".config['cluster-announce-client-ipv4']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-client-ipv4'].hasValue()"
                - fieldPath: ".config['cluster-announce-client-ipv6']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-client-ipv6'].hasValue()"
                - fieldPath: ".config['cluster-announce-client-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-client-port'].hasValue()"
                - fieldPath: ".config['cluster-announce-client-tls-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-client-tls-port'].hasValue()"
                - fieldPath: ".config['cluster-announce-hostname']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-hostname'].hasValue()"
                - fieldPath: ".config['cluster-announce-human-nodename']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-human-nodename'].hasValue()"
                - fieldPath: ".config['cluster-announce-ip']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-ip'].hasValue()"
                - fieldPath: ".config['cluster-announce-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-port'].hasValue()"
                - fieldPath: ".config['cluster-announce-tls-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-announce-tls-port'].hasValue()"
                - fieldPath: ".config['cluster-blacklist-ttl']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-blacklist-ttl'].hasValue()"
                - fieldPath: ".config['cluster-compatibility-sample-ratio']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-compatibility-sample-ratio'].hasValue()"
                - fieldPath: ".config['cluster-config-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-config-file'].hasValue()"
                - fieldPath: ".config['cluster-config-save-behavior']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-config-save-behavior'].hasValue()"
                - fieldPath: ".config['cluster-databases']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-databases'].hasValue()"
                - fieldPath: ".config['cluster-enabled']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-enabled'].hasValue()"
                - fieldPath: ".config['cluster-link-sendbuf-limit']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-link-sendbuf-limit'].hasValue()"
                - fieldPath: ".config['cluster-manual-failover-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-manual-failover-timeout'].hasValue()"
                - fieldPath: ".config['cluster-message-gossip-perc']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-message-gossip-perc'].hasValue()"
                - fieldPath: ".config['cluster-migration-barrier']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-migration-barrier'].hasValue()"
                - fieldPath: ".config['cluster-node-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-node-timeout'].hasValue()"
                - fieldPath: ".config['cluster-ping-interval']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-ping-interval'].hasValue()"
                - fieldPath: ".config['cluster-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-port'].hasValue()"
                - fieldPath: ".config['cluster-preferred-endpoint-type']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-preferred-endpoint-type'].hasValue()"
                - fieldPath: ".config['cluster-replica-no-failover']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-replica-no-failover'].hasValue()"
                - fieldPath: ".config['cluster-replica-validity-factor']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-replica-validity-factor'].hasValue()"
                - fieldPath: ".config['cluster-require-full-coverage']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-require-full-coverage'].hasValue()"
                - fieldPath: ".config['cluster-slave-no-failover']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slave-no-failover'].hasValue()"
                - fieldPath: ".config['cluster-slave-validity-factor']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slave-validity-factor'].hasValue()"
                - fieldPath: ".config['cluster-slot-migration-handoff-max-lag-bytes']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slot-migration-handoff-max-lag-bytes'].hasValue()"
                - fieldPath: ".config['cluster-slot-migration-log-max-len']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slot-migration-log-max-len'].hasValue()"
                - fieldPath: ".config['cluster-slot-migration-max-archived-tasks']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slot-migration-max-archived-tasks'].hasValue()"
                - fieldPath: ".config['cluster-slot-migration-sync-buffer-drain-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slot-migration-sync-buffer-drain-timeout'].hasValue()"
                - fieldPath: ".config['cluster-slot-migration-write-pause-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slot-migration-write-pause-timeout'].hasValue()"
                - fieldPath: ".config['cluster-slot-stats-enabled']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'cluster-slot-stats-enabled'].hasValue()"
                - fieldPath: ".config['daemonize']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'daemonize'].hasValue()"
                - fieldPath: ".config['dbfilename']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'dbfilename'].hasValue()"
                - fieldPath: ".config['dir']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'dir'].hasValue()"
                - fieldPath: ".config['enable-protected-configs']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'enable-protected-configs'].hasValue()"
                - fieldPath: ".config['exit-when-stdin-closes']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'exit-when-stdin-closes'].hasValue()"
                - fieldPath: ".config['include']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'include'].hasValue()"
                - fieldPath: ".config['loadmodule']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'loadmodule'].hasValue()"
                - fieldPath: ".config['logfile']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'logfile'].hasValue()"
                - fieldPath: ".config['masterauth']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'masterauth'].hasValue()"
                - fieldPath: ".config['masteruser']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'masteruser'].hasValue()"
                - fieldPath: ".config['pidfile']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'pidfile'].hasValue()"
                - fieldPath: ".config['port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'port'].hasValue()"
                - fieldPath: ".config['primaryauth']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'primaryauth'].hasValue()"
                - fieldPath: ".config['primaryuser']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'primaryuser'].hasValue()"
                - fieldPath: ".config['protected-mode']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'protected-mode'].hasValue()"
                - fieldPath: ".config['rename-command']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'rename-command'].hasValue()"
                - fieldPath: ".config['replica-announce-ip']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replica-announce-ip'].hasValue()"
                - fieldPath: ".config['replica-announce-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replica-announce-port'].hasValue()"
                - fieldPath: ".config['replica-read-only']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replica-read-only'].hasValue()"
                - fieldPath: ".config['replicaof']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaof'].hasValue()"
                - fieldPath: ".config['replicaset-busy-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-busy-timeout'].hasValue()"
                - fieldPath: ".config['replicaset-detection-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-detection-timeout'].hasValue()"
                - fieldPath: ".config['replicaset-durability']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-durability'].hasValue()"
                - fieldPath: ".config['replicaset-external-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-external-port'].hasValue()"
                - fieldPath: ".config['replicaset-id']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-id'].hasValue()"
                - fieldPath: ".config['replicaset-isolation']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-isolation'].hasValue()"
                - fieldPath: ".config['replicaset-isolation-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-isolation-timeout'].hasValue()"
                - fieldPath: ".config['replicaset-master-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-master-port'].hasValue()"
                - fieldPath: ".config['replicaset-name']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-name'].hasValue()"
                - fieldPath: ".config['replicaset-password-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-password-file'].hasValue()"
                - fieldPath: ".config['replicaset-profile-copy']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-profile-copy'].hasValue()"
                - fieldPath: ".config['replicaset-profile-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-profile-file'].hasValue()"
                - fieldPath: ".config['replicaset-proxy-persistent']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-proxy-persistent'].hasValue()"
                - fieldPath: ".config['replicaset-quorum-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-quorum-timeout'].hasValue()"
                - fieldPath: ".config['replicaset-sentinel-announce-master-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-sentinel-announce-master-port'].hasValue()"
                - fieldPath: ".config['replicaset-sentinel-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-sentinel-port'].hasValue()"
                - fieldPath: ".config['replicaset-shard']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-shard'].hasValue()"
                - fieldPath: ".config['replicaset-tls']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'replicaset-tls'].hasValue()"
                - fieldPath: ".config['requirepass']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'requirepass'].hasValue()"
                - fieldPath: ".config['sentinel']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'sentinel'].hasValue()"
                - fieldPath: ".config['slave-announce-ip']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'slave-announce-ip'].hasValue()"
                - fieldPath: ".config['slave-announce-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'slave-announce-port'].hasValue()"
                - fieldPath: ".config['slave-read-only']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'slave-read-only'].hasValue()"
                - fieldPath: ".config['slaveof']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'slaveof'].hasValue()"
                - fieldPath: ".config['supervised']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'supervised'].hasValue()"
                - fieldPath: ".config['syslog-enabled']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'syslog-enabled'].hasValue()"
                - fieldPath: ".config['syslog-facility']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'syslog-facility'].hasValue()"
                - fieldPath: ".config['syslog-ident']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'syslog-ident'].hasValue()"
                - fieldPath: ".config['tls-auth-clients']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-auth-clients'].hasValue()"
                - fieldPath: ".config['tls-auth-clients-user']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-auth-clients-user'].hasValue()"
                - fieldPath: ".config['tls-auto-reload-interval']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-auto-reload-interval'].hasValue()"
                - fieldPath: ".config['tls-ca-cert-dir']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-ca-cert-dir'].hasValue()"
                - fieldPath: ".config['tls-ca-cert-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-ca-cert-file'].hasValue()"
                - fieldPath: ".config['tls-cert-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-cert-file'].hasValue()"
                - fieldPath: ".config['tls-ciphers']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-ciphers'].hasValue()"
                - fieldPath: ".config['tls-ciphersuites']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-ciphersuites'].hasValue()"
                - fieldPath: ".config['tls-client-cert-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-client-cert-file'].hasValue()"
                - fieldPath: ".config['tls-client-key-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-client-key-file'].hasValue()"
                - fieldPath: ".config['tls-client-key-file-pass']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-client-key-file-pass'].hasValue()"
                - fieldPath: ".config['tls-cluster']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-cluster'].hasValue()"
                - fieldPath: ".config['tls-dh-params-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-dh-params-file'].hasValue()"
                - fieldPath: ".config['tls-key-file']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-key-file'].hasValue()"
                - fieldPath: ".config['tls-key-file-pass']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-key-file-pass'].hasValue()"
                - fieldPath: ".config['tls-port']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-port'].hasValue()"
                - fieldPath: ".config['tls-prefer-server-ciphers']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-prefer-server-ciphers'].hasValue()"
                - fieldPath: ".config['tls-protocols']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-protocols'].hasValue()"
                - fieldPath: ".config['tls-replication']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-replication'].hasValue()"
                - fieldPath: ".config['tls-session-cache-size']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-session-cache-size'].hasValue()"
                - fieldPath: ".config['tls-session-cache-timeout']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-session-cache-timeout'].hasValue()"
                - fieldPath: ".config['tls-session-caching']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'tls-session-caching'].hasValue()"
                - fieldPath: ".config['unixsocket']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'unixsocket'].hasValue()"
                - fieldPath: ".config['unixsocketgroup']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'unixsocketgroup'].hasValue()"
                - fieldPath: ".config['unixsocketperm']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'unixsocketperm'].hasValue()"
                - fieldPath: ".config['user']"
                  message: is reserved for the operator
                  rule: "!dyn(self).?config[?'user'].hasValue()"
                - fieldPath: .shard
                  message: expected no value (the operator sets it for each shard)
                  rule: '!self.?shard.hasValue()'
                - fieldPath: .source
                  message: expected no value (spec.source imports a whole Redis Cluster)
                  rule: '!self.?source.hasValue()'
                - fieldPath: .backup
                  message: expected no value (spec.backup backs up all shards together)
                  rule: '!self.?backup.hasValue()'
                - fieldPath: .bootstrap
                  message: expected no value (spec.bootstrap restores all shards together)
                  rule: '!self.?bootstrap.hasValue()'
                - fieldPath: .persistence.fromVolumeSnapshot
                  message: expected no value (every shard would restore the same keys)
                  rule: '!self.?persistence.?fromVolumeSnapshot.hasValue()'
                - fieldPath: .services.masterAliases
                  message: expected no value (the shards cannot share the name of a Service)
                  rule: '!self.?services.?masterAliases.hasValue()'
                - fieldPath: .services.allNodes
                  message: expected no value (clients are redirected to the Service of each master)
                  rule: '!self.?services.?allNodes.hasValue()'
                - fieldPath: .services.type
                  message: expected ClusterIP (spec.external gives access from outside the Kubernetes cluster)
                  rule: self.?services.?type.orValue('ClusterIP') == 'ClusterIP'
                - fieldPath: .services.master.type
                  message: expected ClusterIP (spec.external gives access from outside the Kubernetes cluster)
                  rule: self.?services.?master.?type.orValue('ClusterIP') == 'ClusterIP'
                - fieldPath: .services.replicas.type
                  message: expected ClusterIP (spec.external gives access from outside the Kubernetes cluster)
                  rule: self.?services.?replicas.?type.orValue('ClusterIP') == 'ClusterIP'
            required:
            - shards
            type: object
          status:
            default:
              observedGeneration: 0
            description: The observed state and the slot assignment.
            properties:
              annotations:
                description: The operator's record of the requests in metadata.annotations. Do not edit it.
                properties:
                  handled:
                    additionalProperties:
                      maxLength: 16
                      type: string
                    description: "One-time requests that were accepted or refused, with a hash of the value."
                    maxProperties: 32
                    type: object
                  ignored:
                    additionalProperties:
                      maxLength: 16
                      type: string
                    description: "Annotations that are older than this record, with a hash of the value. They have no effect."
                    maxProperties: 32
                    type: object
                  restarting:
                    description: The indexes of the shards that have not finished the requested restart.
                    items:
                      format: int32
                      type: integer
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              archive:
                description: What can be restored from the archive of spec.backup.archive.
                properties:
                  flushes:
                    description: "The latest flushes, the oldest first."
                    items:
                      properties:
                        command:
                          description: FLUSHALL or FLUSHDB.
                          maxLength: 8
                          type: string
                        id:
                          description: The value for spec.bootstrap.fromArchive.until.beforeFlush.
                          maxLength: 40
                          type: string
                        shards:
                          description: "The shards that it emptied, in a sharded set."
                          items:
                            format: int32
                            type: integer
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        time:
                          description: When it ran.
                          format: date-time
                          type: string
                      required:
                      - command
                      - id
                      - time
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  idleUntil:
                    description: "Set while the set is idle: it had no write between the end of the last window and this time."
                    format: date-time
                    type: string
                  lagSeconds:
                    description: "The age of the latest time whose data can be restored, when the archiver was last polled."
                    format: int64
                    type: integer
                  location:
                    description: "The bucket or PVC, with that directory."
                    maxLength: 2048
                    type: string
                  losses:
                    description: "The latest points at which the set lost archived writes, the oldest first."
                    items:
                      properties:
                        droppedBytes:
                          description: How far the replication offset went back.
                          format: int64
                          type: integer
                        kind:
                          description: "Reset: the set restarted empty or with other data. Rollback: it went on from an earlier position of its replication stream."
                          maxLength: 16
                          type: string
                        restoreTo:
                          description: "The last time before the loss, for spec.bootstrap.fromArchive.until.time."
                          format: date-time
                          type: string
                        shards:
                          description: "The shards that lost writes, in a sharded set."
                          items:
                            format: int32
                            type: integer
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - kind
                      - restoreTo
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  path:
                    description: "The archive's directory in the store, for spec.bootstrap.fromArchive.path."
                    maxLength: 1024
                    type: string
                  windows:
                    description: "The latest spans of time to which a set can be restored, the oldest first."
                    items:
                      properties:
                        from:
                          description: The first restorable time.
                          format: date-time
                          type: string
                        to:
                          description: The last restorable time.
                          format: date-time
                          type: string
                      required:
                      - from
                      - to
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              conditions:
                description: The conditions of the set.
                items:
                  properties:
                    lastTransitionTime:
                      description: When the status last changed.
                      format: date-time
                      type: string
                    message:
                      description: Human-readable explanation.
                      maxLength: 1024
                      type: string
                    observedGeneration:
                      description: The metadata.generation that this condition is based on.
                      format: int64
                      type: integer
                    reason:
                      description: "Machine-readable reason, in CamelCase."
                      maxLength: 128
                      minLength: 1
                      type: string
                    status:
                      description: "True, False, or Unknown."
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition.
                      enum:
                      - Accepted
                      - Archiving
                      - BackedUp
                      - ConfigApplied
                      - CpuLimitFits
                      - DataLossRisk
                      - DataMismatch
                      - FaultTolerant
                      - MasterAvailable
                      - MaxMemoryFits
                      - MemoryAvailable
                      - Obstructed
                      - Paused
                      - Progressing
                      - QuorumMet
                      - Ready
                      - Reconciling
                      - ReplicationHealthy
                      - ResourcesRequested
                      - RestoreTested
                      - Restored
                      - SourceLinked
                      - Stalled
                      - StorageReady
                      - TlsReady
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - observedGeneration
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              external:
                description: The addresses for clients outside the Kubernetes cluster.
                properties:
                  host:
                    description: The host of all ports; absent until the Service has an address.
                    maxLength: 253
                    type: string
                  pending:
                    description: What is still missing; absent once all ports exist.
                    maxLength: 512
                    type: string
                  port:
                    description: "The entry port, which leads to any master."
                    format: int32
                    type: integer
                  shards:
                    description: The shards that have a port.
                    items:
                      properties:
                        index:
                          description: Index of the shard.
                          format: int32
                          type: integer
                        port:
                          description: The port that leads to its master.
                          format: int32
                          type: integer
                      required:
                      - index
                      - port
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              lastDataLoss:
                description: The last time that a shard with slots continued after losing data.
                properties:
                  at:
                    description: When the data loss was recorded.
                    format: date-time
                    type: string
                  epoch:
                    description: Epoch of the first master after the data loss.
                    format: int64
                    type: integer
                  how:
                    description: What caused or approved the data loss.
                    maxLength: 256
                    minLength: 1
                    type: string
                  replicatedLossEpoch:
                    description: "The last epoch that may have begun without writes that a majority had, or 0. Set only if this loss is limited to writes that an Async master had not replicated."
                    format: int64
                    type: integer
                required:
                - at
                - epoch
                - how
                type: object
              migrations:
                description: The slot migrations in progress.
                items:
                  properties:
                    percent:
                      description: Percentage of the keys that have been copied.
                      format: int32
                      type: integer
                    slots:
                      description: The ranges of hash slots.
                      maxLength: 65536
                      type: string
                    source:
                      description: Index of the shard that the slots leave.
                      format: int32
                      type: integer
                    stage:
                      description: "Connecting, Copying, HandingOver or CleaningUp."
                      maxLength: 32
                      type: string
                    target:
                      description: Index of the shard that receives them.
                      format: int32
                      type: integer
                  required:
                  - slots
                  - source
                  - stage
                  - target
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: The metadata.generation that this status is based on.
                format: int64
                type: integer
              origin:
                description: "The last restore, import or cut-over that gave the set its data."
                properties:
                  from:
                    description: "The path of the backup or archive in its store, or the address of the source."
                    maxLength: 2048
                    type: string
                  keys:
                    description: Number of keys that the set started with. Absent if it is unknown.
                    format: int64
                    type: integer
                  kind:
                    description: How the set got the data.
                    enum:
                    - Archive
                    - Backup
                    - CutOver
                    - Import
                    type: string
                  leftBehind:
                    description: "The search indexes and other module state that the original has, and the set lacks. No key is missing because of them."
                    items:
                      maxLength: 400
                      type: string
                    maxItems: 101
                    type: array
                    x-kubernetes-list-type: atomic
                  position:
                    description: "The data's position in the original replication stream, as replication-id:offset."
                    maxLength: 64
                    type: string
                  request:
                    description: "For a restore, the spec.bootstrap that was carried out, in words."
                    maxLength: 2048
                    type: string
                  time:
                    description: When the original had this data.
                    format: date-time
                    type: string
                  warning:
                    description: Why the set has less or older data than it could have had.
                    maxLength: 2048
                    type: string
                type: object
              phase:
                description: "Summary of the set's state. If several phases apply, the most urgent one."
                enum:
                - Blocked
                - Creating
                - Degraded
                - FailingOver
                - Hibernated
                - Hibernating
                - Invalid
                - Paused
                - Running
                - Scaling
                - SwitchingOver
                - Updating
                type: string
              phaseReason:
                description: One sentence that explains the phase.
                maxLength: 1024
                type: string
              readyShards:
                description: Number of shards that are ready.
                format: int32
                type: integer
              restoreTest:
                description: The tests of spec.backup.restoreTest.
                properties:
                  current:
                    description: The test that is running.
                    properties:
                      loaded:
                        description: What the Jobs that have passed have reported.
                        properties:
                          compared:
                            description: "What the data of every shard was compared with: KeyCount, SnapshotDigest and LogDigest."
                            items:
                              maxLength: 32
                              type: string
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                          keys:
                            description: "Number of keys, including those that have expired since."
                            format: int64
                            type: integer
                          restoreSeconds:
                            description: "The time to download and load the data; of a sharded set, the slowest shard's."
                            format: int64
                            type: integer
                        type: object
                      message:
                        description: "What the test is doing, or what it has found."
                        maxLength: 1024
                        type: string
                      remainingShards:
                        description: The shards that have not passed. A RedisReplicaSet counts as shard 0.
                        items:
                          format: int32
                          type: integer
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      result:
                        description: "Passed, Failed or Inconclusive. Absent while the test runs."
                        enum:
                        - Failed
                        - Inconclusive
                        - Passed
                        type: string
                      startedAt:
                        description: When the test began.
                        format: date-time
                        type: string
                      target:
                        description: What is restored.
                        properties:
                          backup:
                            description: The RedisReplicaSetBackup. Absent for an archive.
                            maxLength: 253
                            type: string
                          location:
                            description: "The bucket or PVC, with the path of the backup or archive."
                            maxLength: 2048
                            type: string
                          time:
                            description: The time of the data. Absent until the point of an archive is chosen.
                            format: date-time
                            type: string
                        required:
                        - location
                        type: object
                      updatedAt:
                        description: "When the test last took a step, or ended."
                        format: date-time
                        type: string
                    required:
                    - startedAt
                    - target
                    - updatedAt
                    type: object
                  failure:
                    description: "The message of the last test that failed, until one passes."
                    maxLength: 1024
                    type: string
                  last:
                    description: The test that ended last.
                    properties:
                      loaded:
                        description: What the Jobs that have passed have reported.
                        properties:
                          compared:
                            description: "What the data of every shard was compared with: KeyCount, SnapshotDigest and LogDigest."
                            items:
                              maxLength: 32
                              type: string
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                          keys:
                            description: "Number of keys, including those that have expired since."
                            format: int64
                            type: integer
                          restoreSeconds:
                            description: "The time to download and load the data; of a sharded set, the slowest shard's."
                            format: int64
                            type: integer
                        type: object
                      message:
                        description: "What the test is doing, or what it has found."
                        maxLength: 1024
                        type: string
                      remainingShards:
                        description: The shards that have not passed. A RedisReplicaSet counts as shard 0.
                        items:
                          format: int32
                          type: integer
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      result:
                        description: "Passed, Failed or Inconclusive. Absent while the test runs."
                        enum:
                        - Failed
                        - Inconclusive
                        - Passed
                        type: string
                      startedAt:
                        description: When the test began.
                        format: date-time
                        type: string
                      target:
                        description: What is restored.
                        properties:
                          backup:
                            description: The RedisReplicaSetBackup. Absent for an archive.
                            maxLength: 253
                            type: string
                          location:
                            description: "The bucket or PVC, with the path of the backup or archive."
                            maxLength: 2048
                            type: string
                          time:
                            description: The time of the data. Absent until the point of an archive is chosen.
                            format: date-time
                            type: string
                        required:
                        - location
                        type: object
                      updatedAt:
                        description: "When the test last took a step, or ended."
                        format: date-time
                        type: string
                    required:
                    - startedAt
                    - target
                    - updatedAt
                    type: object
                  lastPassedAt:
                    description: When a test last passed.
                    format: date-time
                    type: string
                  request:
                    description: A hash of the last value of the annotation restore-test that started a test.
                    maxLength: 16
                    type: string
                  restoreSeconds:
                    description: The restore time of the last test that passed.
                    format: int64
                    type: integer
                  schedule:
                    description: The schedule in effect. Absent while the set is hibernated.
                    maxLength: 128
                    type: string
                  scheduledSince:
                    description: When that schedule took effect. No test is overdue for an earlier time.
                    format: date-time
                    type: string
                type: object
              restoredTo:
                description: The time of the data that was restored from spec.bootstrap.fromArchive.
                format: date-time
                type: string
              selector:
                description: "Label selector of the masters' pods, for the scale subresource."
                maxLength: 512
                type: string
              servedSlots:
                description: "Number of hash slots, out of 16384, that a master serves."
                format: int32
                type: integer
              shardCount:
                description: Number of shards that exist.
                format: int32
                type: integer
              shards:
                description: "The shards, by index."
                items:
                  properties:
                    index:
                      description: Index of the shard.
                      format: int32
                      type: integer
                    master:
                      description: Name of the data node that is its master.
                      maxLength: 63
                      type: string
                    name:
                      description: Name of its RedisReplicaSet.
                      maxLength: 50
                      type: string
                    phase:
                      description: Phase of its RedisReplicaSet.
                      enum:
                      - Blocked
                      - Creating
                      - Degraded
                      - FailingOver
                      - Hibernated
                      - Hibernating
                      - Invalid
                      - Paused
                      - Running
                      - Scaling
                      - SwitchingOver
                      - Updating
                      type: string
                    slotCount:
                      description: Number of hash slots that it owns.
                      format: int32
                      type: integer
                    slots:
                      description: The ranges of hash slots that it owns.
                      maxLength: 65536
                      type: string
                  required:
                  - index
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              slotState:
                description: The operator's record of the slots' owners and of an open round. Do not edit it.
                maxLength: 1048576
                type: string
              slotsToMove:
                description: Number of hash slots that must still migrate.
                format: int32
                type: integer
              source:
                description: The import from spec.source.
                properties:
                  cutover:
                    description: "The value of the cutover annotation, once the cut-over has begun."
                    maxLength: 64
                    type: string
                  dataName:
                    description: "ID of the shards' current data, for the annotations replace-data and cutover=force:."
                    maxLength: 40
                    type: string
                  lagSeconds:
                    description: "The largest replication lag of a shard in seconds, rounded down to coarse steps."
                    format: int64
                    type: integer
                  masters:
                    description: "The source's master that each shard follows, by shard index."
                    items:
                      properties:
                        host:
                          description: The address that it announces.
                          maxLength: 253
                          type: string
                        id:
                          description: Its node ID in the source.
                          maxLength: 40
                          type: string
                        port:
                          description: The port that it announces.
                          format: int32
                          type: integer
                        serverName:
                          description: "The name in its certificate, if that is its own hostname or address."
                          maxLength: 253
                          type: string
                        slots:
                          description: "Its hash slots, which must not change during the import."
                          maxLength: 65536
                          type: string
                      required:
                      - host
                      - id
                      - port
                      - slots
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  state:
                    description: State of the import. The condition SourceLinked has details.
                    enum:
                    - Connecting
                    - Copying
                    - CutOver
                    - CuttingOver
                    - Detached
                    - Diverged
                    - Failing
                    - Following
                    - HoldsData
                    - SourceClosed
                    - Yielded
                    type: string
                  successor:
                    description: "The set to which this one has yielded its writes, as namespace/name, or `another set` if it is unknown."
                    maxLength: 320
                    type: string
                  unsavedNodes:
                    description: How many closed nodes of the source would accept writes again after a restart.
                    format: int32
                    type: integer
                type: object
              spreadsMastersByDefault:
                description: The default of spec.spreadMasters. Absent if the set is older than that field.
                type: boolean
              term:
                description: The highest term reserved so far. Each round of slot assignment uses a new term.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must be a DNS label of at most 46 characters that starts with a letter and does not end in -ro, -nodes, -sentinel or -s and a number"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,48}[a-z0-9])?$') && size(self.metadata.name) <= 46 && !self.metadata.name.matches('^.*-(ro|nodes|sentinel|s[0-9]+)$')"
        - fieldPath: .spec.adopt
          message: "must differ from metadata.name, because each set has a Service with its name"
          rule: '!has(self.spec.adopt) || self.spec.adopt != self.metadata.name'
        - fieldPath: .spec.source
          message: only an empty set can import a cluster
          rule: '!has(self.spec.source) || !(has(self.spec.adopt) || has(self.spec.bootstrap))'
        - fieldPath: .spec.adopt
          message: "names the first shard, and cannot be changed once that exists"
          rule: "oldSelf.?status.?shardCount.orValue(0) == 0 || (has(self.spec.adopt) ? has(oldSelf.spec.adopt) && self.spec.adopt == oldSelf.spec.adopt : !has(oldSelf.spec.adopt))"
        - fieldPath: .spec.template.persistence.enabled
          message: persistence cannot be switched off once the members have volumes
          rule: "oldSelf.?status.?term.orValue(0) == 0 || self.spec.template.persistence.enabled || !oldSelf.spec.template.persistence.enabled || (has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(each, each.reason == 'VolumeAdding'))"
        - fieldPath: .spec.template.replicas
          message: "a hibernated set cannot be scaled down: resume it first"
          rule: oldSelf.?status.?term.orValue(0) == 0 || !oldSelf.spec.template.hibernated || self.spec.template.replicas >= oldSelf.spec.template.replicas
        - fieldPath: .spec.template.tls
          message: "can be added or removed only with allowPlain: true, because the shards change one at a time"
          rule: oldSelf.?status.?term.orValue(0) == 0 || has(self.spec.template.tls) == has(oldSelf.spec.template.tls) || self.spec.template.?tls.?allowPlain.orValue(false) || oldSelf.spec.template.?tls.?allowPlain.orValue(false)
        - fieldPath: .spec.bootstrap
          message: only a new set can be restored
          rule: '!has(self.spec.bootstrap) || has(oldSelf.spec.bootstrap)'
        - fieldPath: .spec.bootstrap
          message: "a set can restore a backup or adopt a replica set, but not both"
          rule: '!has(self.spec.bootstrap) || !has(self.spec.adopt)'
        - fieldPath: .spec.bootstrap
          message: "must keep its name or path until all shards are restored: restore another backup into a set of another name"
          rule: '!(oldSelf.?status.?term.orValue(0) == 0) || !has(oldSelf.spec.bootstrap) || !has(oldSelf.spec.bootstrap.fromBackup) || (has(self.spec.bootstrap) && has(self.spec.bootstrap.fromBackup) && (!has(oldSelf.spec.bootstrap.fromBackup.name) || (has(self.spec.bootstrap.fromBackup.name) && self.spec.bootstrap.fromBackup.name == oldSelf.spec.bootstrap.fromBackup.name)) && (!has(oldSelf.spec.bootstrap.fromBackup.path) || (has(self.spec.bootstrap.fromBackup.path) && self.spec.bootstrap.fromBackup.path == oldSelf.spec.bootstrap.fromBackup.path)))'
        - fieldPath: .spec.bootstrap
          message: "must keep its archive until all shards are restored: restore another into a set of another name"
          rule: '!(oldSelf.?status.?term.orValue(0) == 0) || !oldSelf.spec.?bootstrap.?fromArchive.hasValue() || (self.spec.?bootstrap.?fromArchive.hasValue() && (!oldSelf.?status.?restoredTo.hasValue() || self.spec.bootstrap.fromArchive.path == oldSelf.spec.bootstrap.fromArchive.path))'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.shards
        statusReplicasPath: .status.shardCount
      status: {}
