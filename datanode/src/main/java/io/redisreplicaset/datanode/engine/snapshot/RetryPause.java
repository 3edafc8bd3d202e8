package io.redisreplicaset.datanode.engine.snapshot;

import java.time.Duration;

/// How long a node waits before it tries again to load files for which it had not the memory: twice as long each time.
public final class RetryPause {
    private static final long FIRST_SECONDS = 1;
    private static final long LONGEST_SECONDS = 300;

    private long seconds;

    public Duration next() {
        seconds = Math.clamp(seconds * 2, FIRST_SECONDS, LONGEST_SECONDS);
        return Duration.ofSeconds(seconds);
    }
}
