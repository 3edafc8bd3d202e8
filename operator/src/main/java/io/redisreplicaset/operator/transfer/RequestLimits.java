package io.redisreplicaset.operator.transfer;

import java.io.InterruptedIOException;
import java.time.Duration;

/// The timeouts and the retry backoff of the requests to any object store.
///
/// @param request the timeout for one attempt, from its first byte to the response headers
/// @param firstBackoff doubles with each attempt
record RequestLimits(Duration request, Duration firstBackoff) {
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    static final Duration READ_TIMEOUT = Duration.ofMinutes(2);
    static final Duration MAX_BACKOFF = Duration.ofSeconds(20);
    static final int MAX_ATTEMPTS = 7;

    /// The timeout lets a part of 8 MiB be sent at 46 KiB/s, and one of 50 MiB at 285 KiB/s.
    /// The retries cover a new pod that has no network for its first 15 s.
    static final RequestLimits DEFAULT = new RequestLimits(Duration.ofMinutes(3), Duration.ofMillis(500));

    /// Waits before a request that repeats one which got nowhere.
    ///
    /// @param failures at least 1, and less than [#MAX_ATTEMPTS]
    void backOff(int failures) throws InterruptedIOException {
        try {
            Thread.sleep(Math.min(MAX_BACKOFF.toMillis(), firstBackoff.toMillis() << (failures - 1)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting to retry a request");
        }
    }
}
