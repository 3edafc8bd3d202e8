package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.FullSyncLoadMode.OldData;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.io.IOException;
import java.util.Optional;

/// Chooses how the RDB of a full sync is loaded, and what becomes of the old data.
public final class UpstreamLoads {
    private final Environment env;
    private final Dataset dataset;
    private final MemoryUse memoryUse;
    private final ReplicationLineage lineage;
    private final Runnable stopReaders;
    private final SetMembership membership;
    private final SnapshotLoads loads;
    private final SnapshotDisk disk;
    private final DisplacedCopies displaced;

    /// Whether a full sync could not be written to disk since the last one was loaded.
    private boolean hasDiskFailed;

    private RdbMetadata author = RdbMetadata.NONE;

    /// @param stopReaders stops everything that reads the data or the replication stream, such as replicas
    public UpstreamLoads(
            Environment env,
            Dataset dataset,
            MemoryUse memoryUse,
            ReplicationLineage lineage,
            Runnable stopReaders,
            SetMembership membership,
            SnapshotLoads loads,
            SnapshotDisk disk) {
        this.env = env;
        this.dataset = dataset;
        this.memoryUse = memoryUse;
        this.lineage = lineage;
        this.stopReaders = stopReaders;
        this.membership = membership;
        this.loads = loads;
        this.disk = disk;
        this.displaced = new DisplacedCopies(env, dataset, membership, disk);
    }

    public DisplacedCopies displaced() {
        return displaced;
    }

    /// The metadata of the last full sync, which names the server that writes the replication stream.
    RdbMetadata author() {
        return author;
    }

    /// Called when the stream continues under another replication ID, and so may come from another server.
    void forgetAuthor() {
        author = RdbMetadata.NONE;
    }

    /// Invalidates this node's replication position, so that neither it nor its replicas can resume from it.
    void discardHistory() {
        stopReaders.run();
        lineage.forget();
        dataDropped();
    }

    /// Forces a full sync after a replicated command failed. If a failover might need this node's data, the data is
    /// kept until the full sync replaces it.
    void requireFullSync() {
        if (oldData() == OldData.WORTHLESS) {
            discardHistory();
            return;
        }
        stopReaders.run();
        lineage.renew();
        membership.commandRefused();
    }

    private OldData oldData() {
        if (membership.mustKeepData()) {
            return OldData.REQUIRED;
        }
        return membership.markerText().isPresent() ? OldData.USEFUL : OldData.WORTHLESS;
    }

    /// Starts loading a full sync.
    ///
    /// @param id the announced replication ID; empty if the upstream predates PSYNC
    UpstreamLoad begin(SnapshotFraming framing, Optional<ReplicationId> id, long offset) {
        var steps = new UpstreamTarget.MemberSteps(this::dataDropped, this::dataReplaced);
        UpstreamTarget target = new UpstreamTarget(
                env.clock(),
                env.log(),
                dataset,
                lineage,
                stopReaders,
                membership,
                steps,
                facts -> author = facts,
                id,
                offset);
        long expectedBytes = expectedBytes(framing);
        if (membership.isMember()) {
            return new UpstreamMemberLoad(facts -> forMember(facts, target, expectedBytes));
        }
        String loadMode = env.settings().get(Directives.REPL_DISKLESS_LOAD);
        if (loadMode.equals("swapdb")) {
            return new UpstreamMemoryLoad(loads, target, true, expectedBytes);
        }
        if (loadMode.equals("on-empty-db") && !dataset.holdsData()) {
            return new UpstreamMemoryLoad(loads, target, false, expectedBytes);
        }
        boolean wantsNoFile = env.settings().isOn(Directives.RDB_DELETE_SYNC_FILES)
                && env.settings().get(Directives.SAVE).isEmpty();
        return throughFile(target, !wantsNoFile);
    }

    private UpstreamLoad throughFile(UpstreamTarget target, boolean keepsFile) {
        return new UpstreamFileLoad(
                env.settings(),
                env.log(),
                dataset.keyspace(),
                dataset.functions(),
                loads,
                target,
                disk,
                keepsFile,
                () -> hasDiskFailed = true);
    }

    static long expectedBytes(SnapshotFraming framing) {
        return framing instanceof SnapshotFraming.OfLength(long bytes) ? bytes : SnapshotLoad.Mode.UNKNOWN_SIZE;
    }

    private UpstreamLoad forMember(RdbMetadata facts, UpstreamTarget target, long expectedBytes)
            throws UpstreamMemberLoad.Refusal {
        // Trust the RDB's `used-mem` field only if one of our nodes wrote the file, since Redis measures memory
        // differently. Only our RDBs have the `marker` field.
        long copyBytes = facts.marker().isPresent() ? facts.memoryBytes() : FullSyncLoadMode.UNKNOWN;
        LoadMemoryBudget budget = memoryUse.loadBudget();
        // An RDB is seldom larger than its data in memory.
        long fileBytes = expectedBytes == SnapshotLoad.Mode.UNKNOWN_SIZE ? copyBytes : expectedBytes;
        OldData old = oldData();
        return switch (FullSyncLoadMode.of(old, copyBytes, loads.lastLackedMemory(), budget, canStore(fileBytes))) {
            case REJECT -> throw new UpstreamMemberLoad.Refusal(budget.refusal(copyBytes));
            case FLUSH_FIRST -> {
                if (old == OldData.USEFUL) {
                    requireNewer(facts, target);
                    env.log().warning("No memory or disk space for a second copy: dropping the old data first");
                }
                dataDropped();
                yield new UpstreamMemoryLoad(loads, target, false, expectedBytes);
            }
            case SWAP -> new UpstreamMemoryLoad(loads, target, true, expectedBytes);
            case DISK_FIRST -> {
                env.log()
                        .notice("Not enough memory for both the old and the new data: saving the full sync to "
                                + "disk first");
                displaced.makeSpaceFor(fileBytes == FullSyncLoadMode.UNKNOWN ? memoryUse.usedBytes() : fileBytes);
                yield throughFile(target, false);
            }
        };
    }

    private static void requireNewer(RdbMetadata facts, UpstreamTarget target) throws UpstreamMemberLoad.Refusal {
        String refusal = target.refusal(facts.marker());
        if (!refusal.isEmpty()) {
            throw new UpstreamMemberLoad.Refusal(refusal);
        }
    }

    private boolean canStore(long fileBytes) {
        return !hasDiskFailed && fileBytes != FullSyncLoadMode.UNKNOWN && fileBytes < displaced.spareBytes();
    }

    /// The files count as the best copy until the disk thread has found that they hold no data.
    private void dataDropped() {
        Optional<DataPosition> dropped = membership.lastPosition();
        if (dropped.isPresent() && !dataset.state().hasUnloadedFiles()) {
            dataset.state().memberDataLeftOnDisk();
            MemberFiles files = new MemberFiles(env.settings(), disk);
            disk.inBackground(() -> mayHaveData(files, dropped.get()), mayHaveData -> {
                if (!mayHaveData && dropped.equals(membership.lastPosition())) {
                    dataset.state().memberFilesFoundEmpty();
                }
            });
        }
        membership.onDataDiscarded();
    }

    /// Runs on the disk thread.
    private static boolean mayHaveData(MemberFiles files, DataPosition inMemory) {
        try {
            return files.position(inMemory).isPresent();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private void dataReplaced(DataPosition replaced) {
        hasDiskFailed = false;
        displaced.dataReplaced(replaced);
    }
}
