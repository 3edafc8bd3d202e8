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
/// | subpackage | responsibility |
/// |---|---|
/// | `kube` | Shared code for Kubernetes API requests |
/// | `informer` | Informers and caches |
/// | `service` | Services, EndpointSlices and the other objects that a set owns |
/// | `pod` | Pods |
/// | `volume` | PVCs and VolumeSnapshots |
/// | `secret` | Password and TLS Secrets |
/// | `placement` | The placement of members on Kubernetes nodes |
/// | `backup` | Backups, their schedule, and the restore from one |
/// | `annotation` | The commands that users give by annotation |
/// | `recovery` | Adopts the pods, PVCs and Secrets of an earlier set |
/// | `sharded` | Sharded sets: their shards, entry Service and status |
///
/// | file | responsibility |
/// |---|---|
/// | [SetReconciler], `ReconcileContext` | reconciles one set; dependencies shared by all sets |
/// | `WatchedSets`, `WatchedSet` | the sets that this process manages; per-set state between reconciles |
/// | `KubernetesSetRuntime` | the coordinator's runtime on Kubernetes |
/// | `CreationQueue` | limits how many new sets are reconciled at once |
/// | `FailoverGuard` | fails over while a reconcile is stuck |
/// | `StandbyWatch`, [Takeover] | a standby's assessment of one set; when it takes the lease |
/// | `SetStore`, `StatusGauges` | reads and writes the custom resource; its status as metrics |
/// | `SpecRejection` | reports an invalid spec in the status |
/// | `AttemptEnd` | detects the end and outcome of a failover attempt |
/// | `ResourceRequests` | default requests of a new set, and the warning for pods without any |
@NullMarked
package io.redisreplicaset.operator.reconcile;

import org.jspecify.annotations.NullMarked;
