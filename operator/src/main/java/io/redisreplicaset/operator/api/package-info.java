/// The user-facing API: the `RedisReplicaSet` resource, its reasons and phases, and spec validation.
///
/// Depends on no other package of this project. The CRD in `crds/` is generated from these classes, and a test keeps
/// the two in sync.
///
/// ```
/// API server object ───► SpecReader (never fails) ──► RedisReplicaSetSpec ──► SpecRules ──► Accepted, or the problems
/// a file ──► Manifest (unknown fields are problems) ─────────┘
/// ```
///
/// | file | responsibility |
/// |---|---|
/// | [RedisReplicaSetSpec] | the desired state, with defaults; annotated with the CRD's validation rules |
/// | [SpecReader] | applies the schema's defaults; reports unreadable fields as problems instead of throwing |
/// | [SpecRules] | repeats the CRD's validation, for objects that the API server let through |
/// | [Manifest], [AnyManifest] | a manifest file, validated as by `kubectl apply` |
/// | [RedisReplicaSetStatus] | the observed state, and the failover protocol's persistent state |
/// | `ConfigValues` | converts numbers, booleans and quantities in `spec.config` to redis.conf syntax |
/// | [Bounds], [ConfigKeys] | numeric limits; redis.conf directives that users may not set |
/// | [RedisReplicaSet] | the custom resource |
/// | [AuthSpec], [PersistenceSpec], [ResourcesSpec] | `spec.auth`, `spec.persistence`, `spec.resources` |
/// | [BackupPolicy], [BackupStore], [S3Spec] | `spec.backup`; the backup destination; its S3 settings |
/// | [ArchivePolicy], [ArchiveStatus] | `spec.backup.archive`; `status.archive` |
/// | [ArchiveChoice], [TimeSyntax] | `spec.bootstrap.fromArchive`; the spellings of its time |
/// | [BootstrapSpec], [BackupChoice], `BackupRules` | `spec.bootstrap`; the backup to restore; backup validation |
/// | [RedisReplicaSetBackup], [BackupSpec] | the custom resource for one backup; its spec |
/// | [BackupSubject] | a set of either kind, as backups see it |
/// | [BackupStatus], [BackupPhase], [BackupCondition] | a backup's status |
/// | [TlsSpec], [ClientAuth] | `spec.tls`; whether clients need a certificate |
/// | [TlsStatus], [TlsMode] | `status.tls`; a node's stage in the migration from plaintext to TLS |
/// | [SourceSpec], `SourceRules` | `spec.source`; its validation |
/// | [SourceStatus], [SourceState] | `status.source`; its state |
/// | [FailoverSpec], [TopologySpec] | `spec.failover`, `spec.topology` |
/// | [Durability], [Isolation] | when a write is acknowledged; how a master without a majority behaves |
/// | [TopologyType], [ZoneSpread] | the replication topology; how nodes are spread over zones |
/// | [UpdateSpec], [MasterUpdate] | `spec.update`; whether updating the master waits for the user |
/// | [ServicesSpec], [ServiceType], [TrafficDistribution] | `spec.services` and its enums |
/// | [ServiceTemplate] | the settings of one Service in `spec.services` |
/// | [MetadataSpec], `MetadataRules` | `spec.inheritedMetadata`, `spec.pvcMetadata`; validation of user labels |
/// | [IngressSpec], [DisruptionBudgetSpec] | `spec.networkPolicy`, `spec.podDisruptionBudget` |
/// | [PodOverrides], [AutoGrowSpec] | `spec.podTemplate`, `spec.persistence.autoGrow` |
/// | [NodeFailureSpec], `PlacementRules` | `spec.nodeFailure`; validation of it and of spread constraints |
/// | `OperationalRules`, `NameSyntax` | validation of the operational fields above; Kubernetes object name syntax |
/// | `PodRules`, `PodPrivileges` | `spec.podTemplate` checks: operator-owned fields; host privileges |
/// | [IpFamily], [IpFamilyPolicy] | the IP families of the Services |
/// | [ReclaimPolicy], [ImagePullPolicy] | PVC retention; the image pull policy |
/// | [Phase], [Reason] | the replica set's overall phase; reasons for actions and conditions |
/// | [SetCondition], [SetStatus] | one entry of `status.conditions`; looks them up in either kind of set |
/// | [ConditionType], [ConditionStatus] | a condition's type; its three status values |
/// | [DataNodeStatus] | one entry of `status.nodes` |
/// | [FullSyncStatus], [BacklogStatus] | its last full sync; its replication backlog |
/// | [NodeRole], [LinkStatus] | a data node's role; the state of its replication link |
/// | [FailoverStatus] | `status.failover`: an epoch change in progress |
/// | [FailoverKind], [FailoverStage] | its purpose; its progress |
/// | [LastFailoverStatus], [LastDataLossStatus] | the last change of master; the last data loss |
/// | [VoterGroupStatus], [VoterStatus] | the voters; one voter |
/// | [AcceptedSpecStatus] | the last valid spec, for an operator that starts while the spec is invalid |
/// | [StatusBuilder] | copies a status with some fields changed |
/// | [Problem] | one validation error |
/// | `JacksonProblem` | turns a Jackson error into a validation error |
/// | `ManifestReader` | collects the validation errors of one file |
/// | `ManifestObjects`, `ManifestException` | splits a file into Kubernetes objects; an error that ends the reading |
/// | `YamlReader`, `YamlTabs` | YAML to JSON, with aliases and merge keys; tabs between tokens |
/// | `SetName`, `LabelSyntax`, `QuantitySyntax` | syntax of names, labels and quantities |
/// | `Absent`, `CelList` | defaults omitted collections to empty; lists from the CRD's CEL rules |
/// | [MessageText] | shortens a message and keeps its remedy |
/// | `AuthRules` | validation of `spec.auth` |
/// | [ExternalSpec], [ExternalStatus] | access to a sharded set from outside the Kubernetes cluster |
/// | [RedisShardedSet], [RedisShardedSetSpec], [ShardSpec] | the resource for cluster mode; its spec; `spec.shard` |
/// | [RedisShardedSetStatus], [ShardStatus], [MigrationStatus] | its status; one shard; one slot migration |
/// | [AnnotationsStatus] | the requests that a sharded set has handled |
/// | [ClusterSourceStatus] | its import from a Redis Cluster |
/// | [ShardedSetRules], `TemplateRestriction` | its validation; the fields that its template may not use |
@NullMarked
package io.redisreplicaset.operator.api;

import org.jspecify.annotations.NullMarked;
