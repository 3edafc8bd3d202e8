package io.redisreplicaset.datanode.replication.backlog;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A [SegmentStore] that measures how long the disk has not answered.
final class WatchedStore implements SegmentStore {
    /// Longer gaps between two calls of [#advance] are the main thread's, which may not have seen an answer yet.
    private static final long MAX_STEP_NANOS = 250_000_000;

    private final SegmentStore store;
    private int pending;
    private boolean wasPending;
    private long silentNanos;
    private long lastNanos;

    WatchedStore(SegmentStore store) {
        this.store = store;
    }

    void advance(long nowNanos) {
        if (wasPending) {
            silentNanos += Math.min(MAX_STEP_NANOS, nowNanos - lastNanos);
        }
        wasPending = pending > 0;
        lastNanos = nowNanos;
    }

    long silentNanos() {
        return silentNanos;
    }

    private <T> Consumer<T> watched(Consumer<T> done) {
        pending++;
        return result -> {
            pending--;
            wasPending = false;
            silentNanos = 0;
            done.accept(result);
        };
    }

    @Override
    public void append(long segment, List<ByteBuf> chunk, Consumer<Optional<String>> done) {
        store.append(segment, chunk, watched(done));
    }

    @Override
    public void read(long segment, int chunkIndex, ByteBuf target, Consumer<Optional<String>> done) {
        store.read(segment, chunkIndex, target, watched(done));
    }

    @Override
    public void delete(long segment) {
        store.delete(segment);
    }

    @Override
    public void measure(Consumer<DiskSpace> done) {
        store.measure(watched(done));
    }
}
