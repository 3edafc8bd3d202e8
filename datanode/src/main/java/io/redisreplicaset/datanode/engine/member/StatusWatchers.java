package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// REPLICASET WATCH: pushes the status to watching clients on every change and at least once per second, so that
/// silence indicates a failure.
final class StatusWatchers {
    /// A watcher is disconnected once its unread output exceeds this size.
    private static final long MAX_PENDING_BYTES = 1024 * 1024;

    private static final long ALIVE_NANOS = 1_000_000_000L;

    private final Clock clock;
    private final NodeLog log;
    private final Consumer<RespWriter> status;
    private final Runnable publish;
    private final List<Client> watchers = new ArrayList<>();
    private final RespWriter scratch = new RespWriter(2048);
    private long lastPushNanos;

    /// @param status refreshes the cached copy of the node's status, and writes it to a reply
    /// @param publish refreshes the cached copy without sending it
    StatusWatchers(Clock clock, NodeLog log, Consumer<RespWriter> status, Runnable publish) {
        this.publish = publish;
        this.clock = clock;
        this.log = log;
        this.status = status;
    }

    void add(Client client) {
        register(client);
        push(client, "watching");
    }

    /// Subscribes the client to status updates, without sending it the current status.
    void register(Client client) {
        if (!client.isStatusWatcher()) {
            client.statusWatcher(true);
            watchers.add(client);
        }
    }

    void remove(Client client) {
        watchers.remove(client);
    }

    void push(String event) {
        lastPushNanos = clock.nanos();
        if (watchers.isEmpty()) {
            publish.run();
        }
        for (Client watcher : List.copyOf(watchers)) {
            push(watcher, event);
        }
    }

    void keepAlive(long nowNanos) {
        if (!watchers.isEmpty() && nowNanos - lastPushNanos > ALIVE_NANOS) {
            push("alive");
        }
    }

    /// Writes the header of a status push. The caller appends the status map.
    static void writeHeader(RespWriter push, String event) {
        push.push(3);
        push.bulk("replicaset");
        push.bulk(event);
    }

    private void push(Client watcher, String event) {
        if (watcher.connection().pendingBytes() > MAX_PENDING_BYTES) {
            log.warning("Disconnecting REPLICASET WATCH client "
                    + watcher.connection().remoteAddress() + ": too much unread output");
            watcher.connection().close();
            return;
        }
        scratch.clear();
        scratch.protocol(watcher.protocol());
        writeHeader(scratch, event);
        status.accept(scratch);
        watcher.pushes().deliver(scratch);
    }
}
