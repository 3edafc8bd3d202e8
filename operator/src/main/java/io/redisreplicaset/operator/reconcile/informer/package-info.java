/// Informers and caches.
///
/// | file | responsibility |
/// |---|---|
/// | [PodWriteCache] | writes that the informer has not delivered yet |
/// | [KubernetesNodeEventSource], [KubernetesNode] | watches Kubernetes nodes; a summary of one |
/// | [SetEventSources], [PodEventSource] | the informers for secondary resources; the pod informer |
/// | `PodDeduplicator` | shares the equal parts of cached pods |
@NullMarked
package io.redisreplicaset.operator.reconcile.informer;

import org.jspecify.annotations.NullMarked;
