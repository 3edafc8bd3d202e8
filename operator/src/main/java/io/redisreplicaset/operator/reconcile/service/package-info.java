/// Reconciles a replica set's Services, EndpointSlices and other child objects.
///
/// | file | responsibility |
/// |---|---|
/// | `MetadataReconciler` | the user's labels and annotations on existing PVCs and EndpointSlices |
/// | [ChildObjects], `ObjectDrift` | Services, ServiceAccount and PodDisruptionBudget; drift detection |
/// | [MasterEndpointSlices] | the EndpointSlices of the master Services |
/// | [ServerSideApply] | writes an owned object if it has drifted |
@NullMarked
package io.redisreplicaset.operator.reconcile.service;

import org.jspecify.annotations.NullMarked;
