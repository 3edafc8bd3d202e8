package io.redisreplicaset.operator.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Retries a new pod's first connection, because a network policy or mesh sidecar can take seconds to let its traffic
/// through. Retrying the whole backup would not help: that starts another new pod with the same delay.
///
/// @param nanoTime a monotonic clock
public record FirstConnection(LongSupplier nanoTime, Pause pause) {
    static final FirstConnection DEFAULT = new FirstConnection(System::nanoTime, Thread::sleep);
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    public interface Pause {
        void of(Duration duration) throws InterruptedException;
    }

    interface Attempt<T> {
        T run() throws IOException;
    }

    /// Runs a connection attempt, and retries network errors until the timeout.
    ///
    /// @throws IOException the last network error after the timeout, or any other error immediately, such as a
    ///     failed login
    <T> T open(Attempt<T> attempt) throws IOException {
        long deadline = nanoTime.getAsLong() + TIMEOUT.toNanos();
        while (true) {
            try {
                return attempt.run();
            } catch (IOException failed) {
                if (!isNetworkFailure(failed) || nanoTime.getAsLong() - deadline >= 0) {
                    throw failed;
                }
            }
            try {
                pause.of(INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while connecting");
            }
        }
    }

    private static boolean isNetworkFailure(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> false;
            case SocketException _, SocketTimeoutException _, UnknownHostException _, EOFException _ -> true;
            default -> isNetworkFailure(failure.getCause());
        };
    }
}
