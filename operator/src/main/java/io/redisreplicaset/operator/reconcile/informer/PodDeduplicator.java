package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Saves memory by making cached pods share the parts of their specs that are equal, such as probes and volumes.
///
/// A part is only replaced by an equal one, so concurrent readers see no change. Cached pods must not be modified in
/// any other way. Thread-safe.
final class PodDeduplicator {
    /// An entry lasts as long as a pod uses it.
    private final Map<Object, WeakReference<Object>> parts = new WeakHashMap<>();

    synchronized void deduplicate(Pod pod) {
        PodSpec spec = pod.getSpec();
        if (spec == null) {
            return;
        }
        share(spec.getVolumes(), spec::setVolumes);
        share(spec.getAffinity(), spec::setAffinity);
        share(spec.getTolerations(), spec::setTolerations);
        share(spec.getTopologySpreadConstraints(), spec::setTopologySpreadConstraints);
        share(spec.getSecurityContext(), spec::setSecurityContext);
        spec.getContainers().forEach(this::deduplicateContainer);
    }

    private void deduplicateContainer(Container container) {
        share(container.getEnv(), container::setEnv);
        share(container.getPorts(), container::setPorts);
        share(container.getVolumeMounts(), container::setVolumeMounts);
        share(container.getSecurityContext(), container::setSecurityContext);
        share(container.getStartupProbe(), container::setStartupProbe);
        share(container.getReadinessProbe(), container::setReadinessProbe);
        share(container.getLivenessProbe(), container::setLivenessProbe);
    }

    @SuppressWarnings("unchecked") // Equal parts have the same type.
    private <T> void share(@Nullable T part, Consumer<T> setter) {
        if (part != null) {
            Object shared = parts.computeIfAbsent(part, WeakReference::new).get();
            if (shared != null) {
                setter.accept((T) shared);
            }
        }
    }
}
