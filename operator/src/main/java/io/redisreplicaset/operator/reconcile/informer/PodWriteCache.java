package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A read-your-writes cache of pod writes that the informer has not delivered yet. Without it a new pod would be
/// created twice, and stale labels would be read. Thread-safe.
public final class PodWriteCache {
    /// How long a written pod overrides the informer's copy. The informer normally catches up in milliseconds; the
    /// expiry covers a watch event that it missed.
    static final Duration LIFETIME = Duration.ofSeconds(10);

    /// A pod as the operator last wrote it.
    ///
    /// @param at the time of the write, from `clock`
    private record Written(Pod pod, Instant at) {}

    private final InstantSource clock;
    private final Map<String, Written> written = new HashMap<>();

    /// When each pod deletion was observed, by pod UID.
    private final Map<String, Instant> gone = new HashMap<>();

    public PodWriteCache(InstantSource clock) {
        this.clock = clock;
    }

    /// Records the pod that the API server returned for a write.
    public synchronized void wrote(Pod pod) {
        // Skip a pod that is already deleted: the watch may report the deletion before the write's response arrives.
        if (!gone.containsKey(pod.getMetadata().getUid())) {
            written.put(key(pod), new Written(pod, clock.instant()));
        }
    }

    /// Records a pod deletion reported by the informer.
    synchronized void gone(Pod pod) {
        gone.put(pod.getMetadata().getUid(), clock.instant());
        Written mine = written.get(key(pod));
        if (mine != null && isSame(mine.pod(), pod)) {
            written.remove(key(pod));
        }
    }

    /// Returns the informer's pods of one namespace, updated with this operator's recent writes. Includes new pods
    /// that the informer has not seen yet.
    ///
    /// @param namePrefix such new pods are included only if their names start with this
    public synchronized List<Pod> over(List<Pod> cached, String namespace, String namePrefix) {
        Instant oldest = clock.instant().minus(LIFETIME);
        written.values().removeIf(mine -> mine.at().isBefore(oldest));
        gone.values().removeIf(at -> at.isBefore(oldest));
        List<Pod> pods = new ArrayList<>(cached.size());
        Set<String> seen = new HashSet<>();
        for (Pod pod : cached) {
            seen.add(key(pod));
            pods.add(newer(pod));
        }
        written.forEach((key, mine) -> {
            boolean isMeant = namespace.equals(mine.pod().getMetadata().getNamespace())
                    && mine.pod().getMetadata().getName().startsWith(namePrefix);
            if (isMeant && !seen.contains(key)) {
                pods.add(mine.pod());
            }
        });
        return pods;
    }

    private Pod newer(Pod cached) {
        Written mine = written.get(key(cached));
        if (mine == null) {
            return cached;
        }
        if (version(mine.pod()) > version(cached)) {
            return mine.pod();
        }
        written.remove(key(cached));
        return cached;
    }

    private static boolean isSame(Pod one, Pod other) {
        return one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }

    /// Parses the resourceVersion, which in practice is an etcd revision and is documented as comparable since
    /// Kubernetes 1.35. A non-numeric one counts as 0, so the informer's copy wins.
    private static long version(Pod pod) {
        try {
            return Long.parseLong(pod.getMetadata().getResourceVersion());
        } catch (NumberFormatException unknown) {
            return 0;
        }
    }

    private static String key(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }
}
