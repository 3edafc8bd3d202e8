package io.redisreplicaset.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;

/// Sends Unix signals, for which the JDK has no API. Use it only on processes that the test started.
@NullMarked
public enum UnixSignal {
    INT,
    KILL,
    STOP,
    CONT;

    /// Sends this signal to a process, or to a process group if `pid` is negative.
    public void to(long pid) {
        try {
            int code = new ProcessBuilder("kill", "-s", name(), "--", String.valueOf(pid))
                    .inheritIO()
                    .start()
                    .waitFor();
            if (code != 0) {
                throw new IllegalStateException("no signal " + name() + " to " + pid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
