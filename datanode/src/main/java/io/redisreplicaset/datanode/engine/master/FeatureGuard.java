package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.replication.master.FeatureUse;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Keeps each [DataFeature] from the replicas that may not support it.
final class FeatureGuard {
    /// A refused replica retries every second.
    private static final long LOG_PERIOD_NANOS = 60_000_000_000L;

    private record Tracked(DataFeature feature, FeatureUse use) {}

    private final Environment env;
    private final Keyspace keyspace;
    private final WritePath writePath;
    private final List<ReplicaPeer> attached;
    private final Consumer<ReplicaPeer> drop;
    private final List<Tracked> features = DataFeature.ALL.stream()
            .map(feature -> new Tracked(feature, new FeatureUse()))
            .toList();
    private long nextLogNanos;

    /// @param attached a live view of the replicas, from which `drop` removes one
    FeatureGuard(
            Environment env,
            Keyspace keyspace,
            WritePath writePath,
            List<ReplicaPeer> attached,
            Consumer<ReplicaPeer> drop) {
        this.env = env;
        this.keyspace = keyspace;
        this.writePath = writePath;
        this.attached = attached;
        this.drop = drop;
        this.nextLogNanos = env.clock().nanos();
    }

    /// Disconnects the replicas that lack a feature which they would receive next. Runs before every send, so it
    /// allocates nothing.
    void beforeSend() {
        long offset = writePath.stream().offset();
        boolean hasPendingWrites = writePath.propagation().hasGathered();
        for (int i = 0; i < features.size(); i++) {
            DataFeature feature = features.get(i).feature();
            FeatureUse use = features.get(i).use();
            if (use.sample(feature.isIn(keyspace), feature.version(keyspace), offset, hasPendingWrites)) {
                dropUnable(feature);
            }
        }
    }

    private void dropUnable(DataFeature feature) {
        for (int i = attached.size() - 1; i >= 0; i--) {
            ReplicaPeer peer = attached.get(i);
            if (lacks(peer, feature)) {
                env.log()
                        .warning("Disconnecting replica " + peer.name() + ": the data now has " + feature.description()
                                + ", and the replica did not announce support for them: " + feature.advice(peer));
                drop.accept(peer);
            }
        }
    }

    /// @throws ErrorReply the data has a feature that the replica lacks
    void requireSupport(ReplicaPeer peer) {
        for (DataFeature feature : DataFeature.ALL) {
            if (feature.isIn(keyspace) && lacks(peer, feature)) {
                String why = "The data has " + feature.description() + ", which this replica may not support: "
                        + feature.advice(peer);
                logRefusal(peer, why);
                // On NOMASTERLINK every Redis version logs the message, keeps its data and retries a second later.
                throw new ErrorReply("NOMASTERLINK " + why);
            }
        }
    }

    private void logRefusal(ReplicaPeer peer, String why) {
        long nowNanos = env.clock().nanos();
        if (nowNanos - nextLogNanos >= 0) {
            nextLogNanos = nowNanos + LOG_PERIOD_NANOS;
            env.log().warning("Sync refused to replica " + peer.name() + ". " + why);
        }
    }

    /// Why the replica must not get the stream from `fromOffset`, although it supports the present data.
    Optional<PsyncVerdict.Reason> obstacleToResume(ReplicaPeer peer, long fromOffset) {
        return features.stream()
                .filter(tracked -> tracked.use().mayBeInStreamFrom(fromOffset) && lacks(peer, tracked.feature()))
                .findFirst()
                .map(tracked -> tracked.feature().fullSyncReason());
    }

    private boolean lacks(ReplicaPeer peer, DataFeature feature) {
        return !peer.onlyStores
                && !peer.capabilities.contains(feature.capability())
                && !feature.isAssumedFor(peer, env.settings());
    }
}
