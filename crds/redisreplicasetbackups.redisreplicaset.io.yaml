# Made from the classes of io.redisreplicaset.operator.api; CrdDriftTest says how to make it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: redisreplicasetbackups.redisreplicaset.io
spec:
  group: redisreplicaset.io
  names:
    kind: RedisReplicaSetBackup
    plural: redisreplicasetbackups
    shortNames:
    - rrsbackup
    singular: redisreplicasetbackup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.setName
      name: SET
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .status.node
      name: NODE
      priority: 0
      type: string
    - jsonPath: .status.bytes
      name: BYTES
      priority: 0
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - jsonPath: .status.message
      name: MESSAGE
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: One backup of a RedisReplicaSet. Deleting it removes no file.
        properties:
          spec:
            description: "The set to back up, and the destination."
            properties:
              jobMetadata:
                description: Labels and annotations of this backup's Jobs and their pods. They override spec.backup.jobMetadata of the set.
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
              resources:
                description: "Requests and limits of this backup's Jobs. Default: spec.backup.resources of the set."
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
              setName:
                description: "The RedisReplicaSet or RedisShardedSet to back up, in the same namespace."
                maxLength: 50
                pattern: "^[a-z]([-a-z0-9]{0,48}[a-z0-9])?$"
                type: string
              store:
                description: "The bucket or PVC that stores the backup. Default: spec.backup.store of the set."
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
            required:
            - setName
            type: object
            x-kubernetes-validations:
            - message: "a backup cannot be changed: create a new one"
              rule: self == oldSelf
          status:
            description: The progress and location of the backup.
            properties:
              attempts:
                description: Number of attempts started. Each has its own Job and file.
                format: int32
                type: integer
              bytes:
                description: Size of the RDB file in bytes.
                format: int64
                type: integer
              conditions:
                description: "The Completed condition, for kubectl wait."
                items:
                  properties:
                    lastTransitionTime:
                      description: When the phase last changed.
                      format: date-time
                      type: string
                    message:
                      description: A human-readable explanation.
                      maxLength: 1024
                      type: string
                    reason:
                      description: The backup's phase.
                      maxLength: 128
                      type: string
                    status:
                      description: True or False.
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                      type: string
                    type:
                      description: "Completed: the backup can be restored."
                      maxLength: 63
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              message:
                description: One sentence that explains the phase.
                maxLength: 1024
                type: string
              node:
                description: The data node that the backup is taken from.
                maxLength: 63
                type: string
              path:
                description: Path of the RDB file in the bucket or PVC. Set once the file is complete.
                maxLength: 1024
                type: string
              phase:
                description: The backup's lifecycle phase.
                enum:
                - Completed
                - Expiring
                - Failed
                - Pending
                - Running
                type: string
              recipients:
                description: The age public keys for which the backup is encrypted. A restore needs the private key of one of them. Absent if it is not encrypted.
                items:
                  maxLength: 128
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              setUid:
                description: UID of the set that is backed up.
                maxLength: 64
                type: string
              sha256:
                description: "SHA-256 checksum of the RDB file, also stored in <path>.sha256."
                maxLength: 64
                type: string
              shardNodes:
                description: "For a RedisShardedSet, the data node of each shard that the backup is taken from. path and sha256 are then those of the manifest, and bytes is the total of all RDB files."
                items:
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              startedAt:
                description: "When the last attempt began. A completed backup holds every write that was acknowledged before that, unless a failover lost it."
                format: date-time
                type: string
              store:
                description: The bucket or PVC that stores the backup.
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
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name must have at most 63 characters
          rule: size(self.metadata.name) <= 63
    served: true
    storage: true
    subresources:
      status: {}
