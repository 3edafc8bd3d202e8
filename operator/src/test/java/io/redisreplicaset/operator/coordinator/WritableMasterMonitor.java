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
    private static final long POLL_INTERVAL_NANOS = 3_000_000;

    private final Map<Long, Set<String>> byEpoch = new ConcurrentSkipListMap<>();
    private final Set<Thread> pollers = ConcurrentHashMap.newKeySet();
    private volatile boolean ends;

    WritableMasterMonitor(RealSet set) {
        set.ports().forEach(port -> pollers.add(Thread.ofVirtual().start(() -> poll(port))));
    }

    private void poll(int port) {
        while (!ends) {
            try (NodeConnection connection = TestNodeClient.open(port, RealNode.SET_PASSWORD)) {
                while (!ends) {
                    observe(TestNodeClient.status(connection));
                    LockSupport.parkNanos(POLL_INTERVAL_NANOS);
                }
            } catch (IOException away) {
                LockSupport.parkNanos(POLL_INTERVAL_NANOS);
            }
        }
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
