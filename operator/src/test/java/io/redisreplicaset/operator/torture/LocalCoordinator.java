package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.UnixSignal;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Supervises the `rrs local` process and restarts it when it exits. After a kill, a restart may find the ports still
/// bound by nodes that are saving their data.
final class LocalCoordinator {
    private static final long PAUSE_MILLIS = 200;

    private final ProcessBuilder command;
    private volatile boolean isWanted;
    private volatile @Nullable Process process;
    private @Nullable Thread keeper;

    LocalCoordinator(ProcessBuilder command) {
        this.command = command;
    }

    synchronized void start() {
        if (keeper == null) {
            isWanted = true;
            keeper = Thread.ofVirtual().name("coordinator").start(this::keep);
        }
    }

    private void keep() {
        try {
            while (isWanted) {
                Process started = command.start();
                process = started;
                if (!isWanted) {
                    started.destroyForcibly();
                }
                started.waitFor();
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } catch (IOException failed) {
            throw new IllegalStateException("rrs local cannot be started", failed);
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Kills the coordinator with SIGKILL. It stays down until the next `start`.
    synchronized void kill() {
        isWanted = false;
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
        }
        if (keeper != null) {
            try {
                keeper.join();
            } catch (InterruptedException wanted) {
                Thread.currentThread().interrupt();
            }
            keeper = null;
        }
    }

    void send(UnixSignal signal) {
        Process running = process;
        if (running != null && running.isAlive()) {
            NodePids.send(signal, running.toHandle());
        }
    }

    static ProcessBuilder quiet(ProcessBuilder command, java.nio.file.Path log) {
        return command.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
    }
}
