package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.TrialSave;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs the trial saves of one data node, one at a time and on their own thread and connection. Thread-safe.
final class TrialSaver implements AutoCloseable {
    private final String name;
    private final Address address;
    private final SetRuntime runtime;
    private final InstantSource clock;
    private final Runnable wakeup;
    private @Nullable Thread thread;
    private boolean isClosed;
    private volatile Optional<TrialSave> last = Optional.empty();

    /// @param wakeup called when a trial has ended
    TrialSaver(String name, Address address, SetRuntime runtime, InstantSource clock, Runnable wakeup) {
        this.name = name;
        this.address = address;
        this.runtime = runtime;
        this.clock = clock;
        this.wakeup = wakeup;
    }

    Optional<TrialSave> last() {
        return last;
    }

    /// Starts a trial unless one is running.
    synchronized void start(String runId) {
        if (!isClosed && (thread == null || !thread.isAlive())) {
            thread = Thread.ofVirtual().name("trial-save-" + name).start(() -> run(runId));
        }
    }

    private void run(String runId) {
        try (NodeConnection node = runtime.connect(name, address, NodeSave.REPLY)) {
            last = Optional.of(new NodeSave(node, clock).trial(runId));
        } catch (IOException failed) {
            last = Optional.of(TrialSave.failed(runId, clock.instant(), PlainReason.of(failed)));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
            return;
        }
        wakeup.run();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
