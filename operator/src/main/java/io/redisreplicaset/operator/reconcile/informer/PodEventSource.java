package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The informer for the pods of all replica sets, selected by label. A pod change triggers a reconcile. It also wakes
/// the failover logic directly, so that a failover in progress need not wait for that reconcile.
public final class PodEventSource extends InformerEventSource<Pod, RedisReplicaSet> {
    private static final String BY_SET = "set";

    private final PodDeduplicator deduplicator = new PodDeduplicator();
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
        addIndexers(Map.of(BY_SET, PodEventSource::indexKeys));
    }

    /// Returns the cached pods with the set's labels. Cheaper than `getSecondaryResources`, which hashes every field
    /// of every pod.
    public List<Pod> labelled(RedisReplicaSet set) {
        return byIndex(BY_SET, indexKey(ResourceID.fromResource(set)));
    }

    private static List<String> indexKeys(Pod pod) {
        return SetEventSources.setOf(pod).stream().map(PodEventSource::indexKey).toList();
    }

    private static String indexKey(ResourceID set) {
        return set.getNamespace().orElse("") + "/" + set.getName();
    }

    @Override
    public void onAdd(Pod pod) {
        super.onAdd(pod);
        notifyListener(pod);
        deduplicator.deduplicate(pod);
    }

    @Override
    public void onUpdate(Pod before, Pod after) {
        super.onUpdate(before, after);
        notifyListener(after);
        deduplicator.deduplicate(after);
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
