/// The Kubernetes reconcilers: they feed API server state to the state machines and execute their decisions.
///
/// ```
///   sets, pods, child objects (informers), data nodes (watches)
///        │ events, status changes
///        ▼
///   SetReconciler ──► ReconcileSteps      the spec, child objects, Secrets, PVCs, pods
///                          │ runCoordinator
///                          ▼
///                     SetCoordinator ──► KubernetesSetRuntime      observe, decide, execute, repeat
///                          ▼
///                     StatusSteps         certificates, settings, the source, placement
///                          ▼
///                     SetStatusWriter     adds obstacles and health conditions ──► SetStore
/// ```
///
/// While a reconcile hangs or fails outside the coordinator's loop, the `FailoverGuard` executes any failover that is
/// due. A standby operator runs none of these steps: it observes the data nodes and decides on a [Takeover].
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
/// Start with [SetReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile;

import org.jspecify.annotations.NullMarked;
