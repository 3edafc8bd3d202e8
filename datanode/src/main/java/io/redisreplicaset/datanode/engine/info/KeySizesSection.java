package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// `INFO keysizes`. Redis updates its histograms in every write. Here a request starts a paced [KeySizeScan], so writes
/// cost nothing, and the reply has the last complete scan. A small data set is scanned within the request.
public final class KeySizesSection implements InfoSource {
    /// The pause after a slice, as a multiple of the slice's duration. A scan takes at most 5% of the main thread.
    private static final int PAUSE_FACTOR = 19;

    private static final long MIN_PAUSE_NANOS = 1_000_000;

    /// Bounds the pause after a slice that a GC or CPU throttling prolonged.
    private static final long MAX_PAUSE_NANOS = 100_000_000;

    private final Keyspace keyspace;
    private final Clock clock;
    private final BooleanSupplier isLoading;
    private @Nullable KeySizeScan running;
    private long runningSinceNanos;
    private long nextSliceNanos;
    private @Nullable KeySizeScan complete;
    private long completeSinceNanos;

    public KeySizesSection(Keyspace keyspace, Clock clock, BooleanSupplier isLoading) {
        this.keyspace = keyspace;
        this.clock = clock;
        this.isLoading = isLoading;
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("memory")) {
            lines.add("mem_keysizes", heapBytes(running) + heapBytes(complete));
        }
        if (!section.equals("keysizes")) {
            return;
        }
        if (running == null) {
            running = new KeySizeScan(keyspace);
            runningSinceNanos = clock.nanos();
            nextSliceNanos = runningSinceNanos;
            runIfDue(runningSinceNanos);
        }
        if (complete != null) {
            complete.describe(lines);
        }
        lines.add("keysizes_scan_in_progress", running != null)
                .add("keysizes_age_ms", complete == null ? -1 : (clock.nanos() - completeSinceNanos) / 1_000_000);
    }

    private static long heapBytes(@Nullable KeySizeScan scan) {
        return scan == null ? 0 : scan.heapBytes();
    }

    /// Continues a scan. A load replaces the data, so it cancels the scan and its last result.
    public void runIfDue(long nowNanos) {
        KeySizeScan scan = running;
        if (scan == null || nowNanos - nextSliceNanos < 0) {
            return;
        }
        if (isLoading.getAsBoolean()) {
            running = null;
            complete = null;
            return;
        }
        long began = clock.nanos();
        scan.runSlice();
        long ended = clock.nanos();
        nextSliceNanos = ended + Math.clamp((ended - began) * PAUSE_FACTOR, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
        if (scan.isComplete()) {
            complete = scan;
            completeSinceNanos = runningSinceNanos;
            running = null;
        }
    }

    public long nanosUntilNextRun(long nowNanos) {
        return running == null ? Long.MAX_VALUE : Math.max(0, nextSliceNanos - nowNanos);
    }
}
