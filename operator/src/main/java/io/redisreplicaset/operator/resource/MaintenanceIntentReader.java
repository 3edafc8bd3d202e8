package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.MasterUpdate;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.UpdateSpec;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RestartLimits;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the maintenance settings ([MaintenanceIntent]) from the spec and annotations. These annotations describe a
/// lasting state rather than a one-time request, so the operator never removes them.
public final class MaintenanceIntentReader {
    /// The annotation with which the user lets a rolling update replace the master. Its value is the target
    /// revision, so a leftover approval does not apply to the next update.
    public static final String APPROVE_MASTER_UPDATE = RedisReplicaSet.GROUP + "/approve-master-update";

    /// The annotation that takes data nodes out of service for inspection: a comma-separated list of their names.
    public static final String FENCED_NODES = RedisReplicaSet.GROUP + "/fenced-nodes";

    private MaintenanceIntentReader() {}

    static MaintenanceIntent read(RedisReplicaSet set, String revision) {
        Set<String> fenced = Stream.of(FENCED_NODES, ShardAnnotations.FENCED_BY_PARENT)
                .flatMap(key -> IntentReader.annotation(set, key).stream())
                .flatMap(MaintenanceIntentReader::nodeNames)
                .collect(Collectors.toSet());
        int fanOut =
                Objects.requireNonNullElse(set.getSpec().topology().maxFanOut(), MaintenanceIntent.DEFAULT.maxFanOut());
        return new MaintenanceIntent(
                fanOut,
                pace(set, revision),
                fenced,
                set.getSpec().hibernated(),
                ShardAnnotations.spreadRequest(set),
                new RestartLimits(
                        Duration.ofSeconds(set.getSpec().terminationGracePeriodSeconds()),
                        databases(set),
                        Optional.empty()));
    }

    /// Splits a value of [#FENCED_NODES].
    public static Stream<String> nodeNames(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty());
    }

    private static RolloutGates pace(RedisReplicaSet set, String revision) {
        UpdateSpec update = set.getSpec().update();
        boolean isApproved = update.master() == MasterUpdate.AUTOMATIC
                || IntentReader.annotation(set, APPROVE_MASTER_UPDATE).equals(Optional.of(revision));
        Integer lag = update.maxLagBytes();
        return new RolloutGates(
                isApproved,
                Duration.ofSeconds(update.stabilizationSeconds()),
                lag == null ? Long.MAX_VALUE : lag.longValue(),
                Optional.empty());
    }

    /// An invalid value counts as the default. The data node rejects it before it touches any file.
    private static int databases(RedisReplicaSet set) {
        String value = set.getSpec().config().get("databases");
        return value != null && value.matches("[1-9][0-9]{0,8}")
                ? Integer.parseInt(value)
                : RestartLimits.DEFAULT.databases();
    }
}
