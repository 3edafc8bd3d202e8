package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceMemory;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/// Reads a replica set's desired state from its spec and command annotations.
public final class IntentReader {
    /// Requests a switchover to the named data node. Has no effect if that node is already the master.
    public static final String SWITCHOVER_TO = RedisReplicaSet.GROUP + "/switchover-to";

    /// The annotation with which the user accepts data loss, so that the replica set can continue with the reachable
    /// nodes' data. Its value is the epoch to which the approval applies.
    public static final String ALLOW_DATA_LOSS = RedisReplicaSet.GROUP + "/allow-data-loss";

    /// Requests a VolumeSnapshot with the given name.
    public static final String VOLUME_SNAPSHOT = RedisReplicaSet.GROUP + "/volume-snapshot";

    private IntentReader() {}

    /// Returns the replica set's desired state.
    ///
    /// @param revision the desired pod revision
    public static SetIntent intent(RedisReplicaSet set, String revision) {
        RedisReplicaSetSpec spec = set.getSpec();
        return new SetIntent(
                set.getMetadata().getName(),
                spec.replicas(),
                spec.durability(),
                OptionalInt.empty(),
                spec.topology().type(),
                Duration.ofMillis(spec.failover().detectionTimeoutMillis()),
                Duration.ofMillis(
                        Math.max(spec.busyTimeoutMillis(), spec.failover().detectionTimeoutMillis())),
                disks(set),
                spec.failover().enabled(),
                spec.failover().allowsSelfElection(),
                revision,
                annotation(set, SWITCHOVER_TO).filter(nodeNames(set)::contains),
                allowedEpoch(set),
                Optional.ofNullable(spec.failover().acceptDataLossAfterSeconds())
                        .filter(_ -> !spec.paused())
                        .map(Duration::ofSeconds),
                !spec.config().isEmpty(),
                MaintenanceIntentReader.read(set, revision),
                false,
                spec.shard() != null,
                followsSource(set),
                writeFence(set),
                Optional.ofNullable(set.getMetadata().getNamespace()));
    }

    /// A shard's cut-over is requested on its sharded set, so one may always be running.
    public static WriteFence writeFence(RedisReplicaSet set) {
        return SourceMemory.of(set.getStatus())
                .writeFence(set.getSpec().shard() != null
                        || annotation(set, DesiredSource.CUTOVER).isPresent());
    }

    /// A requested cut-over ends this at once, because the master takes writes before the status shows it.
    private static boolean followsSource(RedisReplicaSet set) {
        SourceStatus source = set.getStatus().source();
        SourceState state = source == null ? null : source.state();
        return (state == SourceState.CONNECTING
                        || state == SourceState.COPYING
                        || state == SourceState.FOLLOWING
                        || state == SourceState.SOURCE_CLOSED)
                && annotation(set, DesiredSource.CUTOVER).isEmpty();
    }

    private static StorageKind disks(RedisReplicaSet set) {
        if (!set.getSpec().persistence().enabled()) {
            return StorageKind.EMPTY_DIR;
        }
        if (set.restoresVolumeSnapshot()) {
            return StorageKind.RESTORED_VOLUMES;
        }
        if (annotation(set, RedisReplicaSet.SET_ID).isEmpty()) {
            return StorageKind.VOLUMES;
        }
        return ShardAnnotations.startsWithoutSlots(set) ? StorageKind.RECYCLED_VOLUMES : StorageKind.INHERITED_VOLUMES;
    }

    /// Validates the command annotations. An invalid command is ignored.
    public static List<Problem> problems(RedisReplicaSet set) {
        List<Problem> problems = new ArrayList<>();
        annotation(set, ALLOW_DATA_LOSS)
                .filter(_ -> allowedEpoch(set).isEmpty())
                .ifPresent(text -> problems.add(new Problem(
                        field(ALLOW_DATA_LOSS),
                        set.getStatus().epoch() == 0
                                ? "an epoch"
                                : "an epoch, for example " + set.getStatus().epoch(),
                        text)));
        annotation(set, SWITCHOVER_TO)
                .filter(name -> !nodeNames(set).contains(name))
                .ifPresent(name -> problems.add(
                        new Problem(field(SWITCHOVER_TO), "one of " + String.join(", ", nodeNames(set)), name)));
        return problems;
    }

    public static List<String> nodeNames(RedisReplicaSet set) {
        return IntStream.range(0, set.getSpec().replicas())
                .mapToObj(ordinal -> Names.node(set.getMetadata().getName(), ordinal))
                .toList();
    }

    public static String field(String annotation) {
        return "metadata.annotations[" + annotation + "]";
    }

    private static OptionalLong allowedEpoch(RedisReplicaSet set) {
        try {
            return annotation(set, ALLOW_DATA_LOSS)
                    .map(Long::parseLong)
                    .filter(epoch -> epoch >= 0)
                    .map(OptionalLong::of)
                    .orElse(OptionalLong.empty());
        } catch (NumberFormatException notANumber) {
            return OptionalLong.empty();
        }
    }

    static Optional<String> annotation(RedisReplicaSet set, String name) {
        return Annotations.get(set, name).map(String::strip).filter(text -> !text.isEmpty());
    }
}
