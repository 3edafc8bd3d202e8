package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.function.Consumer;

/// The informer for the pods of all replica sets, selected by label. A pod change triggers a reconcile. It also wakes
/// the failover logic directly, so that a failover in progress need not wait for that reconcile.
public final class PodEventSource extends InformerEventSource<Pod, RedisReplicaSet> {
    private final PodWriteCache overlay;
    private final Consumer<ResourceID> listener;

    PodEventSource(
            InformerEventSourceConfiguration<Pod> configuration,
            EventSourceContext<RedisReplicaSet> context,
            PodWriteCache overlay,
            Consumer<ResourceID> listener) {
        super(configuration, context);
        this.overlay = overlay;
        this.listener = listener;
    }

    @Override
    public void onAdd(Pod pod) {
        super.onAdd(pod);
        notifyListener(pod);
    }

    @Override
    public void onUpdate(Pod before, Pod after) {
        super.onUpdate(before, after);
        notifyListener(after);
    }

    @Override
    public void onDelete(Pod pod, boolean finalStateIsUnknown) {
        overlay.gone(pod);
        super.onDelete(pod, finalStateIsUnknown);
        notifyListener(pod);
    }

    private void notifyListener(Pod pod) {
        SetEventSources.setOf(pod).forEach(listener);
    }
}
