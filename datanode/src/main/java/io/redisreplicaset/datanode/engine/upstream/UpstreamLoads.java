package io.redisreplicaset.datanode.engine.upstream;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.MemoryRoom;
import io.redisreplicaset.datanode.engine.ReplicationLineage;
import io.redisreplicaset.datanode.engine.SetMembership;
import io.redisreplicaset.datanode.engine.snapshot.LoadedFacts;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.util.Optional;

/// Chooses the way that a snapshot from the upstream takes into this node's data.
public final class UpstreamLoads {
    private final EngineCore core;
    private final ReplicationLineage lineage;
    private final Runnable letGoOfReaders;
    private final SetMembership membership;
    private final SnapshotLoads loads;
    private final SnapshotDisk disk;

    /// @param letGoOfReaders ends whatever reads the data or its stream for others
    public UpstreamLoads(
            EngineCore core,
            ReplicationLineage lineage,
            Runnable letGoOfReaders,
            SetMembership membership,
            SnapshotLoads loads,
            SnapshotDisk disk) {
        this.core = core;
        this.lineage = lineage;
        this.letGoOfReaders = letGoOfReaders;
        this.membership = membership;
        this.loads = loads;
        this.disk = disk;
    }

    /// What a member holds counts no more: nobody may go on from it, here or behind this node.
    void giveUpHistory() {
        letGoOfReaders.run();
        lineage.forget();
        membership.historyGivenUp();
    }

    /// Only a copy takes a member past a command that it has refused. Data that others may count on stay until then.
    void awaitCopy() {
        if (!membership.mustKeepData()) {
            giveUpHistory();
            return;
        }
        letGoOfReaders.run();
        lineage.renew();
        membership.commandRefused();
    }

    /// A snapshot begins to arrive.
    ///
    /// @param id the history that it is said to be of; empty where the upstream is too old to have one
    UpstreamLoad begin(SnapshotFraming framing, Optional<ReplicationId> id, long offset) {
        UpstreamTarget target = new UpstreamTarget(core, lineage, letGoOfReaders, membership, id, offset);
        long expectedBytes = expectedBytes(framing);
        if (membership.isMember()) {
            return new UpstreamMemberLoad(facts -> forMember(facts, target, expectedBytes));
        }
        String wish = core.settings().get(Directives.REPL_DISKLESS_LOAD);
        if (wish.equals("swapdb")) {
            return new UpstreamMemoryLoad(loads, target, true, expectedBytes);
        }
        if (wish.equals("on-empty-db") && !core.holdsData()) {
            return new UpstreamMemoryLoad(loads, target, false, expectedBytes);
        }
        boolean wantsNoFile = core.settings().isOn(Directives.RDB_DELETE_SYNC_FILES)
                && core.settings().get(Directives.SAVE).isEmpty();
        return new UpstreamFileLoad(core, loads, target, disk, !wantsNoFile);
    }

    static long expectedBytes(SnapshotFraming framing) {
        return framing instanceof SnapshotFraming.OfLength(long bytes) ? bytes : SnapshotLoad.Mode.UNKNOWN_SIZE;
    }

    private UpstreamLoad forMember(LoadedFacts facts, UpstreamTarget target, long expectedBytes)
            throws UpstreamMemberLoad.Refusal {
        // Only a node of the set writes a marker, and measures its memory as this one does.
        long copyBytes = facts.marker().isPresent() ? facts.memoryBytes() : CopyPlace.UNKNOWN;
        MemoryRoom room = core.memoryUse().room();
        return switch (CopyPlace.of(membership.mustKeepData(), copyBytes, loads.lastLackedMemory(), room)) {
            case NOWHERE -> throw new UpstreamMemberLoad.Refusal(room.refusal(copyBytes));
            case OVER_THE_DATA -> {
                membership.historyGivenUp();
                yield new UpstreamMemoryLoad(loads, target, false, expectedBytes);
            }
            case BESIDE_THE_DATA -> new UpstreamMemoryLoad(loads, target, true, expectedBytes);
            case IN_A_FILE_FIRST -> {
                core.log().notice("There is no room for two sets of data: the copy goes to a file first");
                yield new UpstreamFileLoad(core, loads, target, disk, false);
            }
        };
    }
}
