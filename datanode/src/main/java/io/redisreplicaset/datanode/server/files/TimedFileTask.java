package io.redisreplicaset.datanode.server.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Reads or writes a small file on another thread while the main thread waits. The wait times out before a hung disk
/// can fail the liveness probe.
///
/// After a timeout, new tasks are rejected until the old one ends. Otherwise its late write could overwrite newer
/// contents.
public final class TimedFileTask {
    private static final long TIMEOUT_SECONDS = 10;

    private @Nullable Future<?> last;

    /// Runs a file operation on another thread, and waits for the result.
    ///
    /// @throws IOException if the task fails or times out, or the previous task is still running
    public <T> T run(Callable<T> work) throws IOException {
        if (last != null && !last.isDone()) {
            throw new IOException("the previous disk operation timed out and is still running");
        }
        FutureTask<T> task = new FutureTask<>(work);
        last = task;
        Thread.ofPlatform().daemon().name("small-file").start(task);
        try {
            return task.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            throw new IOException("disk I/O timed out after " + TIMEOUT_SECONDS + " seconds");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for the disk was interrupted");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException refused) {
                throw refused;
            }
            throw new IllegalStateException("unexpected error in a file operation", failed);
        }
    }
}
