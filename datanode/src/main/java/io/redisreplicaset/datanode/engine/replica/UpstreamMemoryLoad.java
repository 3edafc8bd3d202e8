package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import java.util.Optional;

/// Diskless full sync: loads the RDB as it arrives, into the live keyspace or a temporary one.
final class UpstreamMemoryLoad implements UpstreamLoad {
    private final IncomingRdbBlocks blocks = new IncomingRdbBlocks();
    private final SnapshotLoad load;
    private final FullSyncListener target;
    private final boolean isAside;
    private boolean hasArrived;
    private String failure = "";

    UpstreamMemoryLoad(SnapshotLoads loads, UpstreamTarget target, boolean isAside, long expectedBytes) {
        this(loads, prepared(target, isAside), isAside, expectedBytes);
    }

    /// Loads into a temporary keyspace if `isAside` is true, and otherwise into the live one.
    ///
    /// @param target for a load into the live keyspace, it must already have dropped the old data
    UpstreamMemoryLoad(SnapshotLoads loads, FullSyncListener target, boolean isAside, long expectedBytes) {
        this.target = target;
        this.isAside = isAside;
        this.load = loads.load(
                SnapshotLoad.Mode.inPlace(expectedBytes).aside(isAside), blocks, new SnapshotLoad.Listener() {});
    }

    private static FullSyncListener prepared(UpstreamTarget target, boolean isAside) {
        if (isAside) {
            target.loadsAside();
        } else {
            target.empty();
        }
        return target;
    }

    @Override
    public boolean canTakeMore() {
        return blocks.canTakeMore();
    }

    @Override
    public Progress take(byte[] bytes, int offset, int length) {
        blocks.add(bytes, offset, length);
        return canTakeMore() ? Progress.NEEDS_INPUT : Progress.BUSY;
    }

    @Override
    public Progress arrived() {
        hasArrived = true;
        blocks.complete();
        return runSlice();
    }

    @Override
    public Progress runSlice() {
        return switch (load.runSlice()) {
            case LOADING -> canTakeMore() && !hasArrived ? Progress.NEEDS_INPUT : Progress.BUSY;
            case LOADED -> hasArrived ? finish() : Progress.NEEDS_INPUT;
            case FAILED -> {
                failure = load.failure();
                target.failed();
                yield Progress.FAILED;
            }
        };
    }

    private Progress finish() {
        String refusal = target.refusal(load.metadata().marker());
        if (!refusal.isEmpty()) {
            return giveUp(refusal, Progress.REFUSED);
        }
        Optional<String> refusalOfKeys = target.refusalOfKeys(load.keyspace());
        if (refusalOfKeys.isPresent()) {
            return giveUp(refusalOfKeys.get(), Progress.FAILED);
        }
        if (isAside) {
            target.beforeSwap();
            load.adopt();
        }
        target.onLoaded(load.metadata());
        return Progress.IN_PLACE;
    }

    private Progress giveUp(String why, Progress outcome) {
        failure = why;
        cancel();
        return outcome;
    }

    @Override
    public void cancel() {
        load.cancel();
        target.failed();
    }

    @Override
    public String failure() {
        return failure;
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return load.nanosUntilNextRun(nowNanos);
    }
}
