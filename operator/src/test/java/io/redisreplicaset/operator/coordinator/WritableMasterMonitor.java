package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;

/// Polls all data nodes continuously, and records which accepted writes in each epoch.
final class WritableMasterMonitor {
    private static final long FAST_POLL_NANOS = 3_000_000;

    /// Fast polls take a whole core, and only an election can make a master that a slow poll would miss.
    private static final long SLOW_POLL_NANOS = 30_000_000;

    /// A late `PROMOTE` may arrive after another coordinator has closed its attempt.
    private static final long FAST_AFTER_ATTEMPT_NANOS = 1_000_000_000;

    private final MemoryStore store;
    private final Map<Long, Set<String>> byEpoch = new ConcurrentSkipListMap<>();
    private final Set<Thread> pollers = ConcurrentHashMap.newKeySet();
    private volatile long fastUntilNanos = System.nanoTime();
    private volatile boolean ends;

    WritableMasterMonitor(RealSet set) {
        store = set.store;
        set.ports().forEach(port -> pollers.add(Thread.ofVirtual().start(() -> poll(port))));
    }

    private void poll(int port) {
        while (!ends) {
            try (NodeConnection connection = TestNodeClient.open(port, RealNode.SET_PASSWORD)) {
                while (!ends) {
                    observe(TestNodeClient.status(connection));
                    pause();
                }
            } catch (IOException away) {
                pause();
            }
        }
    }

    /// Ends early when an attempt opens.
    private void pause() {
        long start = System.nanoTime();
        long now;
        do {
            LockSupport.parkNanos(FAST_POLL_NANOS);
            now = System.nanoTime();
            if (store.record().attempt().isPresent()) {
                fastUntilNanos = now + FAST_AFTER_ATTEMPT_NANOS;
            }
        } while (now - fastUntilNanos > 0 && now - start < SLOW_POLL_NANOS);
    }

    private void observe(StatusMap status) throws StatusMap.MissingField {
        if (status.text("role").equals("master") && status.flag("writesOpen")) {
            byEpoch.computeIfAbsent(status.integer("epoch"), _ -> new ConcurrentSkipListSet<>())
                    .add(status.text("name"));
        }
    }

    /// Stops polling and returns, for each epoch, the data nodes that were seen to accept writes.
    Map<Long, Set<String>> end() throws InterruptedException {
        ends = true;
        for (Thread poller : pollers) {
            poller.join();
        }
        return byEpoch;
    }
}
