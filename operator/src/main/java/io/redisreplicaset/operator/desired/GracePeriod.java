package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.util.Optional;

/// Whether a full node can hand over and save before it is killed. An estimate from the memory limit.
public final class GracePeriod {
    /// The default of `shutdown-timeout`.
    private static final long HANDOVER_SECONDS = 10;

    /// A modest network volume.
    private static final long SAVED_MIB_A_SECOND = 50;

    private GracePeriod() {}

    /// What to tell the user; empty where the time is enough, nothing is kept, or no limit says how much there may be.
    public static Optional<String> warning(RedisReplicaSetSpec spec) {
        Quantity limit =
                spec.resources() == null ? null : spec.resources().limits().get("memory");
        if (limit == null || !spec.persistence().enabled()) {
            return Optional.empty();
        }
        // The data take less than half of the limit, unless maxmemory says otherwise.
        long dataMib = (limit.getNumericalAmount().longValue() / 2) >> 20;
        long neededSeconds = HANDOVER_SECONDS + dataMib / SAVED_MIB_A_SECOND;
        return neededSeconds <= spec.terminationGracePeriodSeconds()
                ? Optional.empty()
                : Optional.of("spec.terminationGracePeriodSeconds: wanted " + neededSeconds + " to hand over and save "
                        + dataMib + " MiB at " + SAVED_MIB_A_SECOND + " MiB/s, got "
                        + spec.terminationGracePeriodSeconds());
    }
}
