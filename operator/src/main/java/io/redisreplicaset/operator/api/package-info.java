/// What a user writes and reads: the `RedisReplicaSet` resource, its reasons and phases, and the rules of a valid spec.
///
/// Depends on nothing of ours. The CRD in `crds/` is generated from the classes here, and a test keeps the two in step.
///
/// ```
/// a cluster's object ──► SpecReader (never fails) ──► RedisReplicaSetSpec ──► SpecRules ──► Accepted, or the problems
/// a file ──► Manifest (unknown fields are problems) ─────────┘
/// ```
///
/// | file | what |
/// |---|---|
/// | [RedisReplicaSetSpec] | what the user wants, always complete; the API server's rules stand above it |
/// | [SpecReader] | fills in the schema's defaults; what it cannot read becomes a problem and no exception |
/// | [SpecRules] | the API server's rules again, for objects that it let through |
/// | [Manifest] | a file, judged as `kubectl apply` would |
/// | [RedisReplicaSetStatus] | what the operator knows, and the failover protocol's memory |
/// | `ConfigValues` | numbers, booleans and quantities in `spec.config`, as redis.conf writes them |
/// | [Bounds], [ConfigKeys] | how much, and which directives of redis.conf are not the user's |
/// | [RedisReplicaSet] | the resource itself |
/// | [AuthSpec], [PersistenceSpec], [ResourcesSpec] | `spec.auth`, `spec.persistence`, `spec.resources` |
/// | [BackupPolicy], [BackupStore], [S3Spec] | `spec.backup`; where backups are kept; in a bucket |
/// | [BootstrapSpec], [BackupChoice], `BackupRules` | `spec.bootstrap`; its backup; the rules of all these |
/// | [RedisReplicaSetBackup], [BackupSpec] | the second resource, one backup; what it asks for |
/// | [BackupStatus], [BackupPhase], [BackupCondition] | how far that is |
/// | [TlsSpec], [ClientAuth] | `spec.tls`; whether clients show a certificate |
/// | [TlsStatus], [TlsMode] | `status.tls`; how far a node is from plain to TLS |
/// | [SourceSpec], `SourceRules` | `spec.source`; its rules |
/// | [SourceStatus], [SourceState] | `status.source`; its one word |
/// | [FailoverSpec], [TopologySpec] | `spec.failover`, `spec.topology` |
/// | [Durability], [Isolation] | when a client hears OK; what a master does that hears no majority |
/// | [TopologyType], [ZoneSpread] | who replicates from whom; how nodes are spread over zones |
/// | [UpdateSpec], [MasterUpdate] | `spec.update`; whether the master's turn waits for a person |
/// | [ServicesSpec], [ServiceType], [TrafficDistribution] | `spec.services` and its words |
/// | [ServiceTemplate] | the settings of one Service in `spec.services` |
/// | [MetadataSpec], `MetadataRules` | `spec.inheritedMetadata`, `spec.pvcMetadata`; the rules of all user labels |
/// | [IngressSpec], [DisruptionBudgetSpec] | `spec.networkPolicy`, `spec.podDisruptionBudget` |
/// | [PodOverrides], [AutoGrowSpec] | `spec.podTemplate`, `spec.persistence.autoGrow` |
/// | [NodeFailureSpec], `PlacementRules` | `spec.nodeFailure`; its rules, and those of the spread constraints |
/// | `UpkeepRules`, `NameSyntax` | the rules of those fields; what names of other objects look like |
/// | `PodRules`, `PodPrivileges` | what `spec.podTemplate` must leave to the operator; what to the host |
/// | [IpFamily], [IpFamilyPolicy] | which kinds of addresses the Services have |
/// | [ReclaimPolicy], [ImagePullPolicy] | what becomes of volumes; when an image is pulled |
/// | [Phase], [Reason] | one word for the whole set; why something was done or is as it is |
/// | [SetCondition] | one entry of `status.conditions` |
/// | [ConditionType], [ConditionStatus] | what a condition is about; its three values |
/// | [DataNodeStatus] | one entry of `status.nodes` |
/// | [NodeRole], [LinkStatus] | what a node is in its set; how its link to its upstream is |
/// | [FailoverStatus] | `status.failover`: a change of epoch that is under way |
/// | [FailoverKind], [FailoverStage] | what it is for; how far it has come |
/// | [LastFailoverStatus], [LastDataLossStatus] | the last change of master; the last time that data were lost |
/// | [VoterGroupStatus], [VoterStatus] | who votes; one vote |
/// | [AcceptedSpecStatus] | the last valid spec, for an operator that starts while the spec is invalid |
/// | [StatusBuilder] | changes some fields of a status by name |
/// | [Problem] | one thing that is wrong with what a user wrote |
/// | `JacksonProblem` | what Jackson could not read, in a user's words |
/// | `ManifestReader` | collects the problems of one file |
/// | `SetName`, `LabelSyntax`, `QuantitySyntax` | what names, labels and amounts may look like |
/// | `Absent`, `CelList` | a collection that was left out is an empty one; lists out of the API server's rules |
/// | `AuthRules` | the rules of `spec.auth` |
@NullMarked
package io.redisreplicaset.operator.api;

import org.jspecify.annotations.NullMarked;
