/// Sets on Kubernetes: what the API server holds goes in, and what the machines decide comes out.
///
/// ```
///   sets, pods, children (informers)        data nodes (watches)
///              │ events                          │ news
///              ▼                                 ▼
///        SetReconciler ──────────────────► SetCoordinator.settle()
///          1  refuse, or pause                   │ asks the failover machine, carries out
///          2  ChildObjects, NodeClaims           ▼
///          3  SetPods.tend                 KubernetesSetRuntime
///          4  settle                         record, save, report ──► SetStore    the set's status
///          5  Commands                       nodes, create, label, delete ──► SetPods, NodeClaims
/// ```
///
/// Everything is looked at in each pass, and a pass over a set at rest writes nothing. What gates a promotion, the
/// record, is read live and replaced only on condition of its version; caches only wake, and are overlaid by what was
/// just written. So two operators at once are harmless: one of them is refused, and looks again.
///
/// | file | duty |
/// |---|---|
/// | [SetReconciler], `Cluster` | one pass over one set; what all sets share |
/// | `WatchedSets`, `WatchedSet` | the sets that this process looks after; what it keeps of one between two passes |
/// | `KubernetesSetRuntime` | a set that lives in pods, for the coordinator |
/// | `Chore`, `Chores` | writes that no failover may wait for, on a thread of their own; those of one set |
/// | `SetStore`, `SetFigure` | the set's own object; its status in numbers |
/// | `SpecRefusal` | what is wrong with a spec, in the status |
/// | `AttemptEnd` | whether an attempt ended between two records, and how |
/// | `ChildObjects`, `ObjectDrift` | Services, account and budget; whether one still is what was applied |
/// | `SetSecrets` | the Secrets: passwords, the profile, and how applications connect |
/// | `TlsCare`, `TlsSecrets` | renews certificates, and paces a migration to TLS; the Secrets of that |
/// | [BackupReconciler], `Backups` | one step of one backup; the backups as sets see them |
/// | `BackupCare`, `RestoreCare` | a set's schedule and retention; its beginning with a backup |
/// | `SourceCare` | the Secrets and annotations of `spec.source` |
/// | `NamedSecrets` | reads and writes one Secret |
/// | `MasterSlices` | where the masters' Services lead |
/// | `NodeClaims`, `Inheritance` | the volumes; whether there are some of an earlier set |
/// | `VolumeCare` | lets volumes grow, and tells when one is nearly full |
/// | `SnapshotCommand`, `SnapshotStore` | the annotation that asks for a VolumeSnapshot; those of a namespace |
/// | `SetPods`, `PodOverlay` | the pods of the sets; what was just written to them and not told back yet |
/// | `PodNodes`, `PodTrouble` | a pod as a node; why it does not run |
/// | `HostEvents`, `Host`, `SetHosts` | watches the cluster's nodes; what is kept of one; those under one set |
/// | `PodTrial`, `PodDryRun` | holds an update until the API server would take the next pod; asks it |
/// | `ExceededQuota` | whether a quota has room once the old pod is gone |
/// | `PodIds` | leaves the ids of user and groups to a cluster that assigns them |
/// | `PodCare` | what is done to pods without asking the failover machine |
/// | `Commands`, `SwitchoverCommand` | annotations that are carried out once; the one that asks for another master |
/// | `SetEventSources`, `PodEvents` | what is watched besides the sets; the pods among it |
/// | `WorthReconciling` | which changes of a set ask for a look |
@NullMarked
package io.redisreplicaset.operator.reconcile;

import org.jspecify.annotations.NullMarked;
