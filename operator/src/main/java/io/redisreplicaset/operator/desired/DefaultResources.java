package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.ResourcesSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The default resource requests and `maxmemory` of a replica set that is created without `spec.resources`.
///
/// No memory limit is set, so raising `maxmemory` later cannot get the pods killed for exceeding it. These defaults
/// never trigger a rolling update.
public final class DefaultResources {
    private static final String CPU = "cpu";
    private static final String MEMORY = "memory";
    private static final Quantity CPU_REQUEST = new Quantity("100m");
    static final long MAXMEMORY_MIB = 256;

    /// The memory requested on top of the data, for the JVM, its heap and its buffers under ordinary load.
    private static final long OVERHEAD_MIB = 171;

    private DefaultResources() {}

    /// Whether the default resources apply, because the spec sets no requests and no limits.
    public static boolean applyTo(RedisReplicaSetSpec spec) {
        ResourcesSpec written = spec.resources();
        return written == null
                || (written.requests().isEmpty() && written.limits().isEmpty());
    }

    /// Computes the default CPU and memory requests of a new replica set. The memory formula is documented for
    /// users, and gives more than [MemorySizing].
    ///
    /// @param admitted the pod as returned by admission control. If a LimitRange has filled in a resource, it gets
    ///     no request here, because a request above that limit would make the pod invalid
    /// @param startsEmpty if false, there is no memory request and so no `maxmemory`, because the data may not fit.
    ///     The CPU request remains: without any request, other pods can starve a data node of its heartbeats
    public static ResourcesSpec choose(RedisReplicaSetSpec spec, Pod admitted, boolean startsEmpty) {
        long dataMib = Math.max(MAXMEMORY_MIB, GracePeriod.maxMemory(spec).orElse(0L) >> 20);
        Map<String, Quantity> requests =
                new TreeMap<>(Map.of(CPU, CPU_REQUEST, MEMORY, new Quantity(dataMib * 4 / 3 + OVERHEAD_MIB + "Mi")));
        requests.keySet().retainAll(notRequestedBy(admitted));
        if (!startsEmpty) {
            requests.remove(MEMORY);
        }
        return new ResourcesSpec(requests, Map.of());
    }

    public static boolean includeMemory(ResourcesSpec defaults) {
        return defaults.requests().containsKey(MEMORY);
    }

    /// Returns the pod with the CPU and memory of `status.defaultResources`, if any. See also [DefaultStorageRequest].
    public static Pod addTo(Pod pod, RedisReplicaSetSpec spec, RedisReplicaSetStatus status) {
        ResourcesSpec defaults = status.defaultResources();
        if (defaults == null || !applyTo(spec)) {
            return pod;
        }
        // Pass the default maxmemory as an argument. A value in spec.config is applied later and overrides it.
        List<String> arguments = includeMemory(defaults) ? List.of("--maxmemory", MAXMEMORY_MIB + "mb") : List.of();
        return pod.edit()
                .editSpec()
                .editFirstContainer()
                .addAllToArgs(arguments)
                .editOrNewResources()
                .addToRequests(defaults.requests())
                .removeFromRequests(EphemeralStorage.RESOURCE)
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }

    /// Returns which of the resources `cpu` and `memory` have neither a request nor a limit in the data node's
    /// container.
    public static List<String> notRequestedBy(Pod pod) {
        ResourceRequirements resources =
                PodFields.nodeContainer(pod).map(Container::getResources).orElseGet(ResourceRequirements::new);
        return Stream.of(CPU, MEMORY)
                .filter(name -> !resources.getRequests().containsKey(name)
                        && !resources.getLimits().containsKey(name))
                .toList();
    }
}
