package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.engine.port.AcceptedSocket;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/// Keeps the kernel memory of clients' sockets within [MemoryUse#socketLimitBytes].
///
/// Between two measurements, only as much output is flushed as would fit if none of it were read. Otherwise a thousand
/// large replies in one event-loop iteration could cause an OOM kill. Above the limit, slow readers are closed.
///
/// Flushed output that a socket has not taken yet is written without a reservation whenever that socket has space,
/// which all sockets can have at once. So this *refill* counts towards the limit too.
public final class SocketBudget {
    /// While the total does not grow, the sockets are measured this rarely, because each takes a system call.
    private static final long RESCAN_NANOS = 1_000_000_000;

    private static final long RESCAN_GROWTH_BYTES = 2L << 20;

    /// Above the limit, this much is still flushed per [#TRICKLE_NANOS], because the excess may belong to no client.
    private static final long TRICKLE_BYTES = 256 * 1024;

    private static final long TRICKLE_NANOS = 10_000_000;

    /// About the size to which the kernel grows the receive buffer of a fast sender.
    private static final long LARGE_RECEIVE_BYTES = 4L << 20;

    /// The allowance holds the unsent output of this many slow readers.
    private static final int SLOW_READERS = 128;

    private static final int MIN_UNSENT_BYTES = 128 * 1024;
    private static final int MAX_UNSENT_BYTES = 4 << 20;

    private record Share(AcceptedSocket socket, long bytes) {
        int rank() {
            return socket.client().map(ClientEviction::rank).orElse(0);
        }
    }

    private final Set<AcceptedSocket> open = ConcurrentHashMap.newKeySet();
    private final MemoryUse use;
    private final ObjLongConsumer<AcceptedSocket> closer;

    private final AtomicLong flushedBytes = new AtomicLong();
    private volatile long maxFlushedBytes = Long.MAX_VALUE;
    private final AtomicLong largeReceiveBuffers = new AtomicLong();
    private volatile long allowanceBytes;
    /// The sum of [AcceptedSocket#refillBytes] at the last measurement.
    private long refillBytes;

    private long flushedAtMeasurement;
    private long measuredNanos;

    /// The lowest total since the last scan.
    private long lowestBytes;

    private long scannedNanos;

    /// @param closer closes a socket that takes the given number of bytes
    SocketBudget(MemoryUse use, ObjLongConsumer<AcceptedSocket> closer, long nowNanos) {
        this.measuredNanos = nowNanos;
        this.scannedNanos = nowNanos;
        this.use = use;
        this.closer = closer;
    }

    /// The open sockets, which any thread may add and remove.
    public Set<AcceptedSocket> open() {
        return open;
    }

    /// Reserves kernel memory for output. Thread-safe.
    ///
    /// @return false if the flush must wait
    public boolean reserve(long bytes) {
        boolean fits = flushedBytes.get() < maxFlushedBytes;
        if (fits) {
            flushedBytes.addAndGet(bytes);
        }
        return fits;
    }

    /// Whether sockets count against the memory limit. This is settled before the first connection is accepted.
    public boolean isCharged() {
        return use.process().chargesSockets();
    }

    /// The unsent output that the kernel may take for one client. The rest stays in its output buffer. Thread-safe.
    public int maxUnsentBytes() {
        return Math.clamp(allowanceBytes / SLOW_READERS, MIN_UNSENT_BYTES, MAX_UNSENT_BYTES);
    }

    /// Reserves the memory for a receive buffer that the kernel may enlarge. Thread-safe.
    public boolean reserveLargeReceiveBuffer() {
        long taken = largeReceiveBuffers.get();
        return taken < allowanceBytes / LARGE_RECEIVE_BYTES && largeReceiveBuffers.compareAndSet(taken, taken + 1);
    }

    public void releaseLargeReceiveBuffer() {
        largeReceiveBuffers.decrementAndGet();
    }

    /// Must be called between commands.
    void poll(long nowNanos) {
        if (!isCharged()) {
            return;
        }
        if (isMeasurementDue(nowNanos)) {
            measure(nowNanos);
        }
        lowestBytes = Math.min(lowestBytes, countedBytes());
        boolean isScanDue =
                countedBytes() - lowestBytes >= RESCAN_GROWTH_BYTES || nowNanos - scannedNanos >= RESCAN_NANOS;
        if (headroomBytes() == 0 && isScanDue) {
            // Going below the limit leaves headroom for the other clients.
            closeSlowReaders(Math.max(use.budget().socketAllowanceBytes(), use.socketLimitBytes() / 4 * 3));
            measure(nowNanos);
            lowestBytes = countedBytes();
            scannedNanos = nowNanos;
        }
        maxFlushedBytes = flushedAtMeasurement + headroomBytes() + TRICKLE_BYTES;
        allowanceBytes = use.budget().socketAllowanceBytes();
    }

    /// Input arrives without a reservation, so beyond the allowance the sockets are also measured periodically.
    private boolean isMeasurementDue(long nowNanos) {
        return (headroomBytes() > 0 && flushedBytes.get() - flushedAtMeasurement > headroomBytes() / 2)
                || (countedBytes() >= use.budget().socketAllowanceBytes() && nowNanos - measuredNanos >= TRICKLE_NANOS);
    }

    /// The larger part counts, not the sum, because a refill mostly replaces output that has been sent. The limit
    /// leaves half of the spare memory for the case that it does not.
    private long countedBytes() {
        return Math.max(use.socketBytes(), refillBytes);
    }

    private long headroomBytes() {
        return Math.max(0, use.socketLimitBytes() - countedBytes());
    }

    private void measure(long nowNanos) {
        flushedAtMeasurement = flushedBytes.get();
        refillBytes = open.stream().mapToLong(AcceptedSocket::refillBytes).sum();
        measuredNanos = nowNanos;
        use.process().expireSocketBytes();
        use.measure();
    }

    /// Closes slow readers until the sockets take no more than their allowance.
    ///
    /// @return whether any client was closed
    boolean closeSlowReaders() {
        return exceedsAllowance() && closeSlowReaders(use.budget().socketAllowanceBytes());
    }

    private boolean closeSlowReaders(long floorBytes) {
        return close(floorBytes, Long.MAX_VALUE, share -> share.socket.isSlowReader());
    }

    /// Closes clients whose sockets take at least `minBytes`, also for unread requests, until `wantedBytes` are freed
    /// or the sockets take no more than their allowance.
    ///
    /// @return whether any client was closed
    boolean closeLargest(long wantedBytes, long minBytes) {
        return exceedsAllowance()
                && close(use.budget().socketAllowanceBytes(), wantedBytes, share -> share.bytes >= minBytes);
    }

    /// Refills alone are no reason to close a client during a shortage, because they take no kernel memory yet.
    private boolean exceedsAllowance() {
        return use.socketBytes() > use.budget().socketAllowanceBytes();
    }

    private boolean close(long floorBytes, long wantedBytes, Predicate<Share> mayClose) {
        List<Share> largestFirst = open.stream()
                .filter(socket -> socket.client().map(ClientEviction::mayClose).orElse(true))
                .map(socket -> new Share(socket, Math.max(socket.kernelBytes(), socket.refillBytes())))
                .filter(share -> share.bytes > 0)
                .sorted(Comparator.comparingInt(Share::rank).thenComparingLong(share -> -share.bytes))
                .toList();
        // The cgroup's total also includes replication, for which no client should be closed.
        long excess = Math.min(
                wantedBytes, largestFirst.stream().mapToLong(Share::bytes).sum() - floorBytes);
        long freed = 0;
        for (Share share : largestFirst) {
            if (freed < excess && mayClose.test(share)) {
                closer.accept(share.socket, share.socket.kernelBytes());
                freed += share.bytes;
            }
        }
        return freed > 0;
    }
}
