package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import java.util.function.Consumer;

/// Replaces a replica's data and replication position in a full sync, and disconnects its own replicas.
final class UpstreamTarget implements FullSyncListener {
    /// While a small RDB loads, clients wait instead of getting -LOADING. This limits that wait, in case the disk
    /// hangs.
    private static final long BRIEF_NANOS = 2_000_000_000;

    /// Protects a member's snapshot or AOF.
    ///
    /// @param dropped called when the old data has left memory, and the new data is not certain to arrive
    /// @param replaced called with the position of the old data, before the new data is saved
    record MemberSteps(Runnable dropped, Consumer<DataPosition> replaced) {}

    private final Clock clock;
    private final NodeLog log;
    private final Dataset dataset;
    private final ReplicationLineage lineage;
    private final Runnable stopReaders;
    private final SetMembership membership;
    private final MemberSteps steps;
    private final Consumer<RdbMetadata> loaded;
    private final Optional<ReplicationId> id;
    private final long offset;
    private boolean isHidden;
    private boolean isEmptied;
    private long briefUntilNanos;

    /// @param stopReaders stops everything that reads the data or the replication stream, such as replicas
    /// @param id the announced replication ID; empty if the upstream predates PSYNC
    /// @param offset the RDB's replication offset
    UpstreamTarget(
            Clock clock,
            NodeLog log,
            Dataset dataset,
            ReplicationLineage lineage,
            Runnable stopReaders,
            SetMembership membership,
            MemberSteps steps,
            Consumer<RdbMetadata> loaded,
            Optional<ReplicationId> id,
            long offset) {
        this.clock = clock;
        this.log = log;
        this.dataset = dataset;
        this.lineage = lineage;
        this.stopReaders = stopReaders;
        this.membership = membership;
        this.steps = steps;
        this.loaded = loaded;
        this.id = id;
        this.offset = offset;
    }

    /// Prepares to load a full sync into a temporary keyspace. Clients may keep reading the old data if it is just
    /// an older version of the new data. That is the case in a replica set, or if the replication ID is the same.
    /// Otherwise they get -LOADING.
    void loadsAside() {
        boolean isOfThisHistory =
                id.isPresent() && id.get().equals(lineage.history().id());
        if (!isOfThisHistory && !membership.isMember()) {
            enterLoading();
        }
        log.notice("MASTER <-> REPLICA sync: Loading DB in memory, alongside the old data");
    }

    /// Drops the old data before a full sync is loaded. First disconnects sub-replicas and stops everything else
    /// that depends on that data.
    void empty() {
        log.notice("MASTER <-> REPLICA sync: Loading DB in memory");
        stopReaders.run();
        // End any running snapshot, because it would keep the old data in memory.
        dataset.keyspace().memory().endSnapshot();
        lineage.forget();
        dataset.dropData();
        isEmptied = true;
    }

    @Override
    public String refusal(Optional<String> marker) {
        return membership.mayReplaceDataBy(marker, offset)
                ? ""
                : "it belongs to another set, or is older than this node's data";
    }

    @Override
    public void beforeSwap() {
        stopReaders.run();
    }

    @Override
    public void onLoaded(RdbMetadata facts) {
        exitLoading();
        dataset.state().fullSyncCompleted();
        loaded.accept(facts);
        int database = facts.position().map(ReplicationPosition::streamDatabase).orElse(0);
        if (id.isEmpty()) {
            lineage.replacedWithoutId();
            return;
        }
        lineage.replacedBy(id.get(), offset, database);
        Optional<DataPosition> replaced = membership.lastPosition();
        membership.applied(offset);
        facts.marker().ifPresent(marker -> {
            if (!membership.markerApplied(marker, offset)) {
                // Cannot happen: `mayReplaceDataBy` validated the same value before the data was replaced.
                throw new IllegalStateException(
                        "the RDB's epoch marker was rejected after it passed validation: " + marker);
            }
        });
        replaced.ifPresent(steps.replaced());
        membership.onFullSyncLoaded();
    }

    /// Cleans up after a failed full sync. If the old data is already gone, the partly loaded keys are dropped too.
    /// A node in a replica set then reports that it has no position.
    @Override
    public void failed() {
        exitLoading();
        if (isEmptied) {
            dataset.dropData();
            if (membership.isMember()) {
                steps.dropped().run();
            } else {
                dataset.state().standaloneDataDiscarded();
            }
        }
    }

    /// Makes clients get -LOADING until the full sync completes or fails.
    void enterLoading() {
        isHidden = true;
        dataset.state().beginLoading();
    }

    /// Blocks clients until this load ends, instead of replying -LOADING.
    void holdClients() {
        briefUntilNanos = clock.nanos() + BRIEF_NANOS;
        dataset.loadProgress().brief(true);
    }

    void releaseClientsIfOverdue() {
        if (clock.nanos() - briefUntilNanos >= 0) {
            dataset.loadProgress().brief(false);
        }
    }

    private void exitLoading() {
        dataset.loadProgress().brief(false);
        if (isHidden) {
            isHidden = false;
            dataset.state().endLoading();
        }
    }
}
