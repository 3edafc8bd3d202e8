package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.Pace;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// A client that keeps setting new keys and records which were acknowledged with OK. A write with any other reply, or
/// none, has an unknown outcome and is ignored.
final class Writer {
    private static final long BETWEEN_TRIES_NANOS = 2_000_000;

    private final int port;
    private final String prefix;
    private final List<String> accepted = Collections.synchronizedList(new ArrayList<>());
    private final Pace pace = new Pace(Duration.ZERO);
    private final Thread thread;
    private volatile boolean ends;

    Writer(int port, String prefix) {
        this.port = port;
        this.prefix = prefix;
        this.thread = Thread.ofPlatform().daemon().name("writer").start(this::write);
    }

    private void write() {
        int number = 0;
        while (!ends) {
            try (NodeConnection connection = TestNodeClient.open(port)) {
                while (!ends) {
                    String key = prefix + ":" + number++;
                    String reply = TestNodeClient.ask(connection, "SET", key, key);
                    if (!reply.equals("OK")) {
                        throw new IOException(reply);
                    }
                    accepted.add(key);
                    pace.pause();
                }
            } catch (IOException unknown) {
                LockSupport.parkNanos(BETWEEN_TRIES_NANOS);
            }
        }
    }

    Pace pace() {
        return pace;
    }

    int accepted() {
        return accepted.size();
    }

    List<String> acceptedKeys() {
        return List.copyOf(accepted);
    }

    /// Stops the writer and reads its keys back.
    ///
    /// @return the acknowledged keys that are missing
    List<String> lost() throws IOException, InterruptedException {
        stop();
        try (NodeConnection connection = TestNodeClient.open(port)) {
            List<String> lost = new ArrayList<>();
            for (String key : accepted) {
                if (!TestNodeClient.ask(connection, "GET", key).equals(key)) {
                    lost.add(key);
                }
            }
            return lost;
        }
    }

    void stop() throws InterruptedException {
        ends = true;
        thread.join();
    }
}
