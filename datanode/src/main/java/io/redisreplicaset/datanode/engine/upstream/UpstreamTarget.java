package io.redisreplicaset.datanode.engine.upstream;

import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.HistoryPlace;
import io.redisreplicaset.datanode.engine.ReplicationLineage;
import io.redisreplicaset.datanode.engine.SetMembership;
import io.redisreplicaset.datanode.engine.snapshot.LoadedFacts;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;

/// What a snapshot from the upstream takes the place of: the data, its history, and the replicas that read it.
final class UpstreamTarget implements CopyTarget {
    /// How long clients wait for a small snapshot before they hear LOADING after all: the disk may stand still.
    private static final long BRIEF_NANOS = 2_000_000_000;

    private final EngineCore core;
    private final ReplicationLineage lineage;
    private final Runnable letGoOfReaders;
    private final SetMembership membership;
    private final Optional<ReplicationId> id;
    private final long offset;
    private boolean isHidden;
    private boolean isEmptied;
    private long briefUntilNanos;

    /// @param letGoOfReaders ends whatever reads the data or its stream for others
    /// @param id the history that the snapshot is said to be of; empty where the upstream is too old to have one
    /// @param offset where in it
    UpstreamTarget(
            EngineCore core,
            ReplicationLineage lineage,
            Runnable letGoOfReaders,
            SetMembership membership,
            Optional<ReplicationId> id,
            long offset) {
        this.core = core;
        this.lineage = lineage;
        this.letGoOfReaders = letGoOfReaders;
        this.membership = membership;
        this.id = id;
        this.offset = offset;
    }

    /// A snapshot is loaded aside. Data of the same history is only older, and is served meanwhile; other data may
    /// contradict what comes, and is not. Members of a set share one history by definition.
    void loadsAside() {
        boolean isOfThisHistory =
                id.isPresent() && id.get().equals(lineage.history().id());
        if (!isOfThisHistory && !membership.isMember()) {
            hide();
        }
        core.log().notice("MASTER <-> REPLICA sync: Loading DB in memory, beside the data of before");
    }

    /// Lets the old data go, and everyone who reads its history.
    void empty() {
        core.log().notice("MASTER <-> REPLICA sync: Loading DB in memory");
        letGoOfReaders.run();
        // Whoever still reads the data as they were would keep their memory from being freed.
        core.keyspace().memory().endSnapshot();
        lineage.forget();
        core.dropData();
        isEmptied = true;
    }

    @Override
    public String refusal(Optional<String> marker) {
        return membership.mayReplaceDataBy(marker, offset)
                ? ""
                : "it is of another set, or behind the data that this node holds already";
    }

    @Override
    public void makeWay() {
        letGoOfReaders.run();
    }

    @Override
    public void filled(LoadedFacts facts) {
        show();
        core.awaitsCopy(false);
        core.diskOutranksMemory(false);
        int database = facts.place().map(HistoryPlace::streamDatabase).orElse(0);
        if (id.isEmpty()) {
            lineage.replacedByNameless();
            return;
        }
        lineage.replacedBy(id.get(), offset, database);
        membership.applied(offset);
        facts.marker().ifPresent(marker -> {
            if (!membership.markerApplied(marker, offset)) {
                // It was asked before the swap, and said yes.
                throw new IllegalStateException("the marker of an accepted snapshot was refused: " + marker);
            }
        });
    }

    /// The snapshot came to nothing. Whoever has nothing else is empty then, and a member says so: a part of a
    /// copy is no data.
    @Override
    public void failed() {
        show();
        if (isEmptied) {
            core.dropData();
            if (membership.isMember()) {
                membership.historyGivenUp();
            } else {
                core.diskOutranksMemory(true);
            }
        }
    }

    /// Clients hear LOADING until the snapshot is in place, or has come to nothing.
    void hide() {
        isHidden = true;
        core.loading(true);
    }

    /// Clients wait for the end of this load instead of hearing LOADING.
    void holdClients() {
        briefUntilNanos = core.clock().nanos() + BRIEF_NANOS;
        core.loadProgress().brief(true);
    }

    void releaseClientsIfOverdue() {
        if (core.clock().nanos() - briefUntilNanos >= 0) {
            core.loadProgress().brief(false);
        }
    }

    private void show() {
        core.loadProgress().brief(false);
        if (isHidden) {
            isHidden = false;
            core.loading(false);
        }
    }
}
