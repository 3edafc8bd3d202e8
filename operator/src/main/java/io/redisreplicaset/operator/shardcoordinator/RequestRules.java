package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.profile.Revocations;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.MaintenanceIntentReader;
import io.redisreplicaset.operator.restoretest.TestedSet;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.verify.VerifyRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which shard a request on a sharded set is for, or why it is refused and what to write instead. Pure.
///
/// @param isFile see [ShardedSetRuntime#isManifestFile]
record RequestRules(ShardedSetSnapshot set, boolean isFile) {
    private static final String PREFIX = RedisReplicaSet.GROUP + "/";
    private static final List<String> OF_IMPORT = List.of(DesiredSource.CUTOVER, DesiredSource.REPLACE_DATA);

    sealed interface Verdict {
        record Forward(RuntimeShard shard) implements Verdict {}

        record Refuse(String why) implements Verdict {}
    }

    /// Judges one of [Requests#FOR_ONE_SHARD].
    Verdict judge(String key, String value) {
        if (key.equals(IntentReader.VOLUME_SNAPSHOT)) {
            return new Verdict.Refuse(noSnapshot(value));
        }
        boolean namesNode = key.equals(IntentReader.SWITCHOVER_TO);
        String wanted =
                namesNode ? aDataNode() : "the status.revision of one shard, as in its Event MasterUpdateWaiting";
        return set.shards().stream()
                .filter(shard -> namesNode
                        ? shard.hasNode(value)
                        : value.equals(shard.status().revision()))
                .findFirst()
                .map(this::forwardTo)
                .orElseGet(() -> new Verdict.Refuse("expected " + wanted + ", got " + value));
    }

    /// A request that waited for a shard to resume would run when it is no longer expected.
    private Verdict forwardTo(RuntimeShard shard) {
        return ShardSets.isPaused(set.resource(), shard.index())
                        || shard.resource().getSpec().hibernated()
                ? new Verdict.Refuse(shard.name() + " is paused or hibernated. Resume it, and then repeat the request")
                : new Verdict.Forward(shard);
    }

    String unneededApproval() {
        String shard = set.shards().stream()
                .filter(each -> each.phase() == Phase.BLOCKED)
                .map(RuntimeShard::name)
                .findFirst()
                .orElse("<shard>");
        return "expected the term that status.phaseReason asks for, if it does. A blocked shard needs its own"
                + " approval: "
                + onShard(shard, IntentReader.ALLOW_DATA_LOSS, "<epoch>");
    }

    /// One message for each annotation or paused shard that stays in the resource without effect.
    List<String> lastingRefusals() {
        Stream<String> ofAnnotations = Annotations.of(set.resource()).keySet().stream()
                .sorted()
                .flatMap(key -> lastingRefusal(key).map(why -> message(key, why)).stream());
        return Stream.concat(set.pausedShards().unknownNames().map(Problem::sentence), ofAnnotations)
                .toList();
    }

    static String message(String key, String why) {
        return IntentReader.field(key) + ": " + why;
    }

    private Optional<String> lastingRefusal(String key) {
        int endOfShard = key.indexOf("." + PREFIX);
        if (endOfShard >= 0) {
            return ofPrefixed(key.substring(0, endOfShard), key.substring(endOfShard + 1));
        }
        if (set.requests().isIgnored(key)) {
            return Optional.of(
                    "ignored, because it is older than the operator's upgrade. Remove it, or set a new value");
        }
        if (key.equals(MaintenanceIntentReader.FENCED_NODES)) {
            return set.fencedNodes()
                    .filter(node ->
                            !set.shards().isEmpty() && set.shards().stream().noneMatch(shard -> shard.hasNode(node)))
                    .findFirst()
                    .map(node -> "expected " + aDataNode() + ", got " + node);
        }
        if (key.equals(VerifyRequest.ANNOTATION) && !isFile) {
            return Optional.of("applies only to a shard. Use: kubectl rrs verify -n "
                    + set.resource().getMetadata().getNamespace() + " rrsharded/"
                    + set.resource().getMetadata().getName());
        }
        if (key.equals(Annotations.REVOKED_AT) || (key.equals(TestedSet.ANNOTATION) && !isFile)) {
            return Optional.empty();
        }
        if (key.equals(Revocations.ANNOTATION) && !isFile) {
            return Optional.of("applies only to a shard. Use: kubectl rrs revoke -n "
                    + set.resource().getMetadata().getNamespace() + " rrsharded/"
                    + set.resource().getMetadata().getName());
        }
        if (OF_IMPORT.contains(key)) {
            ClusterSourceStatus source = set.resource().getStatus().source();
            boolean isImporting =
                    source != null && (!source.masters().isEmpty() || source.state() == SourceState.YIELDED);
            // The import itself removes a `cutover` that has completed.
            boolean isRead = set.resource().getSpec().source() != null
                    && (key.equals(DesiredSource.CUTOVER) || !set.layout().isAssigned());
            return isImporting || isRead
                    ? Optional.empty()
                    : Optional.of("applies only during an import from spec.source. Remove it");
        }
        return key.startsWith(PREFIX) ? unknown(key) : Optional.empty();
    }

    private Optional<String> ofPrefixed(String shard, String key) {
        if (!set.pausedShards().known().contains(shard)) {
            return Optional.of("expected a shard, such as " + firstShard() + ", got " + shard);
        }
        if (!isFile) {
            return Optional.of(
                    "only rrs local reads a shard's name in the key. Use: " + onShard(shard, key, "<value>"));
        }
        return key.equals(IntentReader.VOLUME_SNAPSHOT) ? Optional.of(noSnapshot("<name>")) : unknown(key);
    }

    private static Optional<String> unknown(String key) {
        List<String> known = Stream.concat(Requests.RECORDED.stream(), OF_IMPORT.stream())
                .sorted()
                .toList();
        return known.contains(key)
                ? Optional.empty()
                : Optional.of("expected one of " + String.join(", ", known).replace(PREFIX, ""));
    }

    private String noSnapshot(String name) {
        return isFile
                ? "rrs local does not support VolumeSnapshots"
                : "only a RedisReplicaSetBackup has all shards as of one instant. For one shard, use: "
                        + onShard(firstShard(), IntentReader.VOLUME_SNAPSHOT, name);
    }

    private String onShard(String shard, String key, String value) {
        return isFile
                ? shard + "." + key + ": " + value
                : "kubectl -n " + set.resource().getMetadata().getNamespace() + " annotate --overwrite rrs " + shard
                        + " " + key + "=" + value;
    }

    private String aDataNode() {
        return "a data node of an existing shard, such as " + Names.node(firstShard(), 0);
    }

    private String firstShard() {
        return ShardSets.name(set.resource(), 0);
    }
}
