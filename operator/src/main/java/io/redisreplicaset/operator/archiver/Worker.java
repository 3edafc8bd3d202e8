package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Backoff;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/// Repeats one step of an archiver on a thread of its own, until that is interrupted. A failed step is reported and
/// retried with a backoff.
///
/// @param subject begins its messages
/// @param maxBackoff the limit, except in a long outage of the store
record Worker(Problems problems, Problems.Part part, String subject, Duration maxBackoff) {
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);

    /// A store bills failed requests too.
    private static final Duration MAX_STORE_BACKOFF = Duration.ofMinutes(1);

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    /// Starts a platform thread, so that compressing one segment cannot delay a cut while it pauses writes.
    void start(Step step) {
        Thread.ofPlatform()
                .name(subject + part.name().toLowerCase(Locale.ROOT))
                .daemon()
                .start(() -> {
                    try {
                        while (!Thread.currentThread().isInterrupted()) {
                            retry(step);
                        }
                    } catch (InterruptedException stopped) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Runs a step until it succeeds.
    void retry(Step step) throws InterruptedException {
        Backoff backoff = backoff(part, maxBackoff);
        while (true) {
            try {
                step.run();
                problems.succeeded(part, subject);
                return;
            } catch (IOException failed) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                problems.failed(part, subject, PlainReason.of(failed));
            }
            Thread.sleep(backoff.next());
        }
    }

    /// The delays after the failures of one step.
    static Backoff backoff(Problems.Part part, Duration maxBackoff) {
        return new Backoff(FIRST_BACKOFF, maxBackoff, part == Problems.Part.STORE ? MAX_STORE_BACKOFF : maxBackoff);
    }
}
