package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.reconcile.backup.Backups;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNodeEventSource;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.reconcile.service.MasterEndpointSlices;
import io.redisreplicaset.operator.reconcile.volume.PvcReconciler;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The dependencies shared by all replica sets of one operator.
///
/// @param dataNodeImage the default image for replica sets that specify none
/// @param coordinator the ID of this operator process, which no other process ever uses
/// @param viewListener called when the observed state of a set's data nodes may have changed
record ReconcileContext(
        OperatorEnvironment env,
        SetPods pods,
        PvcReconciler pvcs,
        MasterEndpointSlices slices,
        Predicate<RedisReplicaSet> hasMasterService,
        KubernetesNodeEventSource kubernetesNodes,
        Backups backups,

        String dataNodeImage,
        String coordinator,
        Consumer<RedisReplicaSet> viewListener) {}
