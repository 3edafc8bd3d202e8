package io.redisreplicaset.datanode.engine.shutdown;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.redisreplicaset.datanode.config.ConfigException;
import org.jspecify.annotations.Nullable;

/// The time between SIGTERM and SIGKILL: a pod's `terminationGracePeriodSeconds`.
public record TerminationGrace(long seconds) {
    /// An environment variable and not a directive, because older releases refuse an unknown directive.
    public static final String VARIABLE = "RRS_NODE_GRACE_PERIOD_SECONDS";

    public static final TerminationGrace UNKNOWN = new TerminationGrace(0);

    /// The assumed write throughput, as in the operator's warning about a short grace period.
    private static final long SAVED_BYTES_A_SECOND = 50L << 20;

    /// Covers the delivery of the signal, the fsyncs and the exit.
    private static final long MARGIN_SECONDS = 3;

    /// @param text the value of [#VARIABLE]; null if it is not set
    public static TerminationGrace parse(@Nullable String text) throws ConfigException {
        if (text == null) {
            return UNKNOWN;
        }
        if (!text.matches("\\d{1,9}")) {
            throw new ConfigException(VARIABLE + ": expected 0 to 999999999 seconds, got '" + text + "'");
        }
        return new TerminationGrace(Long.parseLong(text));
    }

    /// How long after SIGTERM the final save must begin; negative if the grace period is too short for it.
    long nanosUntilSave(long dataBytes) {
        return SECONDS.toNanos(seconds - MARGIN_SECONDS - dataBytes / SAVED_BYTES_A_SECOND);
    }
}
