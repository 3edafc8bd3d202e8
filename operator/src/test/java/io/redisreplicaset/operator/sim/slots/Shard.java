package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.SlotHoldings;
import io.redisreplicaset.datanode.slots.SlotRecord;
import java.util.ArrayList;
import java.util.List;

/// A replica set, reduced to the guarantees of failover:
///
/// - Only the latest master commits, and only from its own marker on.
/// - A proven election takes any stream that holds all that is committed, even the tail of an earlier master.
/// - An unproven election takes any stream that ever existed, down to the empty one. With volumes it follows a kill
///   of all data nodes, and takes any stream that holds what a majority has saved.
/// - A deposed master keeps running, and accepts writes for up to the isolation timeout.
final class Shard {
    private static final int RECENT_MASTERS = 3;
    private static final int RECENT_ENTRIES = 6;

    final int index;
    final String uid;
    final StreamEntry start;
    /// By epoch. Empty until the shard's pods are scheduled.
    final List<Master> masters = new ArrayList<>();

    private final World world;
    private StreamEntry committed;
    private StreamEntry saved;

    Shard(World world, int index, String uid) {
        this.world = world;
        this.index = index;
        this.uid = uid;
        this.start = StreamEntry.empty(index);
        this.committed = start;
        this.saved = start;
    }

    boolean isScheduled() {
        return !masters.isEmpty();
    }

    void schedule() {
        if (!isScheduled()) {
            promote(start, false, false);
        }
    }

    /// Starts as an unsharded set that a rolling update has put into cluster mode.
    void adopt() {
        promote(start, true, false);
    }

    Master master() {
        return masters.getLast();
    }

    List<Master> recentMasters() {
        return masters.subList(Math.max(0, masters.size() - RECENT_MASTERS), masters.size());
    }

    StreamEntry committed() {
        return committed;
    }

    boolean hasUncommittedRecord() {
        return !master().record().equals(committed.record);
    }

    void commit(boolean isPartial) {
        Master master = master();
        List<StreamEntry> path = master.head.backTo(committed);
        int earliest = path.contains(master.marker) ? path.indexOf(master.marker) : path.size() - 1;
        int last = isPartial ? world.random.nextInt(earliest + 1) : 0;
        for (int i = path.size() - 2; i >= last; i--) {
            world.invariants.onCommit(path.get(i));
        }
        committed = path.get(last);
        master.onCommit(committed.record);
    }

    /// A majority writes the committed data to its disks.
    void save() {
        if (world.hasVolumes) {
            saved = committed;
            world.invariants.onSave(saved);
        }
    }

    /// Saves only if the data nodes would without a save point.
    void saveGainedSlots() {
        if (!hasSaved(committed.record)) {
            save();
        }
    }

    private boolean hasSaved(SlotRecord record) {
        return !world.hasVolumes
                || !world.bug.waitsForSaves(record)
                || SlotHoldings.of(saved.record).covers(SlotHoldings.of(record));
    }

    void failOver() {
        world.count("failovers");
        List<StreamEntry> path = world.pick(recentMasters().stream()
                .map(master -> master.head.backTo(committed))
                .filter(entries -> !entries.isEmpty())
                .toList());
        failOverTo(world.pick(List.of(path.getFirst(), path.getLast(), world.pick(path))), world.chance(0.5));
    }

    void failOverTo(StreamEntry base, boolean keepsOldLease) {
        promote(base, true, keepsOldLease);
    }

    void loseData() {
        world.count("unproven elections");
        List<StreamEntry> path = world.pick(masters.stream()
                .map(master -> master.head.backTo(saved))
                .filter(entries -> !entries.isEmpty())
                .toList());
        List<StreamEntry> recent = path.subList(0, Math.min(RECENT_ENTRIES, path.size()));
        loseDataAfter(world.pick(List.of(world.pick(path), world.pick(recent), saved)), world.chance(0.5));
    }

    void loseDataAfter(StreamEntry base, boolean keepsOldLease) {
        world.invariants.onDataLoss(index, base.backTo(start));
        promote(base, false, keepsOldLease);
    }

    private void promote(StreamEntry base, boolean isProven, boolean keepsOldLease) {
        if (isScheduled()) {
            master().leaseEndNanos = world.nowNanos + (keepsOldLease ? world.isolationTimeoutNanos : 0);
        }
        SlotRecord inherited = SlotRecord.parse(base.record.toString());
        StreamEntry marker = base.then(inherited.atPromotion(isProven || world.bug.trusts(inherited)));
        if (!isProven) {
            committed = marker;
        }
        masters.add(new Master(world, masters.size() + 1, marker, this::hasSaved));
        world.log(() -> master() + " is promoted with " + marker.record);
    }
}
