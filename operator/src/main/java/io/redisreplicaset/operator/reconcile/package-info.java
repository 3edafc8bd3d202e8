/// The Kubernetes reconcilers: they feed API server state to the state machines and execute their decisions.
///
/// ```
///   sets, pods, child objects (informers), data nodes (watches)
///        │ events, status changes
///        ▼
///   SetReconciler: one reconcile                                            * is a background write
///     1  validate the spec: accept it; or reject it and keep the last accepted one; or pause
///     2  a new set waits for its initial data        SetRecovery, RestoreReconciler
///     3  remove invalid annotations *                `AnnotationCommands`
///     4  Services, ServiceAccount, PDB, policy *     ChildObjects
///     5  read passwords and certificates             SetSecrets, TlsReconciler
///     6  PVCs: owners, missing and outdated ones *   VolumeExpansionReconciler.reconcile
///     7  labels, resizes, terminated pods *          PodReconciler
///     8  dry-run the next pod                        PodDryRunGate
///     9  SetCoordinator ──► KubernetesSetRuntime
///          a  observe, decide, execute, repeat       SetStore, SetPods, PvcReconciler, MasterEndpointSlices
///          b  advanceChanges: certificates, settings and passwords, the source and its cut-over
///                                                    TlsReconciler, RuntimeConfigSync, SourceReconciler
///          c  report: write the status               SetStore
///    10  remove completed annotations                `AnnotationCommands`
///    11  expand volumes, take a VolumeSnapshot       VolumeExpansionReconciler, SnapshotCommand
///    12  if hibernated, empty the EndpointSlice      MasterEndpointSlices
///    13  backup schedule and retention               BackupScheduleReconciler
/// ```
///
/// While a reconcile hangs or fails outside step 9a, the `FailoverGuard` executes any failover that is due. A standby
/// operator runs none of these steps: it observes the data nodes and decides on a [Takeover].
///
/// Every reconcile checks everything, and writes nothing for an idle set. The failover record, which gates promotions,
/// is read uncached and updated by compare-and-swap. Caches only trigger reconciles, and are overlaid with recent
/// writes. Two concurrent operators are therefore safe: one gets a conflict and rereads.
///
/// | file | duty |
/// |---|---|
/// | [SetReconciler], `ReconcileContext` | reconciles one set; dependencies shared by all sets |
/// | `WatchedSets`, `WatchedSet` | the sets that this process manages; per-set state between reconciles |
/// | `KubernetesSetRuntime` | the coordinator's runtime on Kubernetes |
/// | `FailoverGuard`, `CredentialPrefetch` | fails over while a reconcile is stuck; reads the Secrets for that |
/// | `StandbyWatch`, [Takeover] | a standby's assessment of one set; when it takes the lease |
/// | `BackgroundApiWrite`, `BackgroundApiWrites` | API writes that must not delay a failover; those of one set |
/// | `SetStore`, `StatusGauges` | reads and writes the custom resource; its status as metrics |
/// | `SpecRejection` | reports an invalid spec in the status |
/// | `LegacyPods` | pods that are too old for a rolling update, and the upgrade steps in the status |
/// | `AttemptEnd` | detects the end and outcome of a failover attempt |
/// | `MetadataReconciler` | the user's labels and annotations on existing PVCs and EndpointSlices |
/// | `ChildObjects`, `ObjectDrift` | Services, ServiceAccount and PodDisruptionBudget; drift detection |
/// | `SetSecrets` | the password, profile and connection Secrets |
/// | `TlsReconciler`, `TlsSecrets` | certificate renewal and migration to TLS; the TLS Secrets |
/// | [BackupReconciler], `Backups` | reconciles one backup; the backup cache |
/// | `BackupScheduleReconciler`, `RestoreReconciler` | backup schedule and retention; bootstrap from a backup |
/// | `SourceReconciler` | the Secrets and annotations of `spec.source` |
/// | `NamedSecrets` | reads and writes one Secret |
/// | `MasterEndpointSlices` | the EndpointSlices of the master Services |
/// | `PvcReconciler` | the PVCs |
/// | `PvcRepairs` | which PVCs to re-create or delete, so that Pending pods can start |
/// | `SetRecovery`, `RecoveryStep` | restores a set's identity and adopts its pods; whether the reconcile continues |
/// | `RetainedVolumes`, `StoredData` | the data that a new set adopts; existing PVCs and pods, and their identity |
/// | `OrphanedSecrets` | the Secrets of an earlier set, and a new internal password for a restored one |
/// | `VolumeExpansionReconciler` | expands volumes, and warns when one is nearly full |
/// | `SnapshotCommand`, `SnapshotStore` | the VolumeSnapshot request annotation; the VolumeSnapshot API |
/// | `SetPods`, `PodWriteCache` | reads and writes pods; writes that the informer has not delivered yet |
/// | `PodNodes`, `PodFailureReason` | maps a pod to a data node; why it is not running |
/// | `Obstacles` | the operations that currently fail or hang for one set |
/// | `StuckPods`, `Warnings` | why a pod does not start or terminate; the warning Events that explain it |
/// | `KubernetesNodeEventSource`, `Host`, `SetHosts` | watches Kubernetes nodes; a summary of one; those of one set |
/// | `ReachabilityReconciler` | removes unreachable data nodes from the Services |
/// | `PlacementReconciler` | replaces members on lost Kubernetes nodes, and spreads co-located members |
/// | `PodMembers`, `NodeConstraints` | where a member runs; where else it could run |
/// | `MemberPvcs` | which PVC each member uses |
/// | `ResourceRequests` | default requests of a new set, and the warning for pods without any |
/// | `PodDryRunGate`, `PodDryRun` | blocks an update until the next pod passes a dry run; the dry run |
/// | `ExceededQuota` | whether a new pod fits the ResourceQuota once the old pod is gone |
/// | `PodSecurityIds` | omits user and group IDs if the cluster assigns them |
/// | `PodReconciler` | pod changes that bypass the failover state machine |
/// | `AnnotationCommands`, `SwitchoverCommand` | one-shot command annotations; the switchover annotation |
/// | `SetEventSources`, `PodEventSource` | the informers for secondary resources; the pod informer |
/// | `ReconcilePredicate` | which changes to a set trigger a reconcile |
/// | `OperatorEnvironment` | the Kubernetes client, Event recorder, metrics and clocks |
/// | `ApiErrors`, `OwnerChecks` | interprets API errors; checks that a set owns an object |
@NullMarked
package io.redisreplicaset.operator.reconcile;

import org.jspecify.annotations.NullMarked;
