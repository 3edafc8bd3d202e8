package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.ArchiveStatus;
import java.time.Instant;

/// A span of time in Unix milliseconds, with both ends included.
public record Window(long fromMillis, long toMillis) {
    public boolean contains(long millis) {
        return millis >= fromMillis && millis <= toMillis;
    }

    /// Its length.
    public long millis() {
        return toMillis - fromMillis;
    }

    public ArchiveStatus.WindowStatus status() {
        return new ArchiveStatus.WindowStatus(Instant.ofEpochMilli(fromMillis), Instant.ofEpochMilli(toMillis));
    }

    @Override
    public String toString() {
        return Instant.ofEpochMilli(fromMillis) + " to " + Instant.ofEpochMilli(toMillis);
    }
}
