package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.reconcile.backup.Backups;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNodeEventSource;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.reconcile.service.MasterEndpointSlices;
import io.redisreplicaset.operator.reconcile.volume.PvcReconciler;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The dependencies shared by all replica sets of one operator.
///
/// @param steadyClock a monotonic clock, for timeouts and delays
/// @param wallClock for user-visible times, and for comparing with API server timestamps
/// @param dataNodeImage the default image for replica sets that specify none
/// @param coordinator the ID of this operator process, which no other process ever uses
/// @param viewListener called when the observed state of a set's data nodes may have changed
record ReconcileContext(
        KubernetesClient client,
        SetPods pods,
        PvcReconciler pvcs,
        MasterEndpointSlices slices,
        Predicate<RedisReplicaSet> hasMasterService,
        KubernetesNodeEventSource kubernetesNodes,
        Backups backups,
        SetEvents events,
        OperatorMetrics metrics,
        InstantSource steadyClock,
        InstantSource wallClock,
        String dataNodeImage,
        String coordinator,
        Consumer<RedisReplicaSet> viewListener) {
    OperatorEnvironment env() {
        return new OperatorEnvironment(client, events, metrics, steadyClock, wallClock);
    }
}
