package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.Clock;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// The machine's clocks; the monotonic one counts from the start of the process.
final class SystemClock implements Clock {
    private final long startNanos = System.nanoTime();

    /// Linux's line about the thread that made this clock: time on a processor, time waiting for one, number of slices.
    private final @Nullable RandomAccessFile schedulerStats = open("/proc/thread-self/schedstat");

    private final byte[] line = new byte[64];

    private static @Nullable RandomAccessFile open(String path) {
        try {
            return new RandomAccessFile(path, "r");
        } catch (FileNotFoundException notLinux) {
            return null;
        }
    }

    @Override
    public long unixMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long unixMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    @Override
    public long nanos() {
        return System.nanoTime() - startNanos;
    }

    @Override
    public long processorWaitNanos() {
        if (schedulerStats == null) {
            return 0;
        }
        try {
            schedulerStats.seek(0);
            int length = Math.max(0, schedulerStats.read(line));
            String[] fields = new String(line, 0, length, StandardCharsets.US_ASCII).split(" ", -1);
            return fields.length > 1 ? Long.parseLong(fields[1]) : 0;
        } catch (IOException | NumberFormatException unreadable) {
            return 0;
        }
    }
}
