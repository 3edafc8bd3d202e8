package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.Operation.Verb;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/// One subscriber on each data node, whatever its role, and one through the master's port. They record the messages
/// of [ElementContainer#ANNOUNCED] and the keyspace events of [ElementContainer#KEYS], and subscribe again when they
/// are disconnected.
final class Subscribers implements AutoCloseable {
    /// The value of `notify-keyspace-events` that reports `SET` and `DEL`.
    static final String KEYSPACE_EVENTS = "K$g";

    private static final String KEYSPACE_PREFIX = "__keyspace@0__:" + ElementContainer.KEYS.key;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    private static final int RECONNECT_MILLIS = 100;

    private final Queue<Notice> notices = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean ends;

    private interface Connector {
        NodeConnection connect() throws IOException;
    }

    private Subscribers() {}

    static Subscribers start(SetAccess set) {
        Subscribers subscribers = new Subscribers();
        subscribers.add("through the master's port", set::connectToMaster);
        for (int ordinal = 0; ordinal < SetManifest.MAX_REPLICAS; ordinal++) {
            int own = ordinal;
            subscribers.add("on data node " + ordinal, () -> connectTo(set, own));
        }
        return subscribers;
    }

    private static NodeConnection connectTo(SetAccess set, int ordinal) throws IOException {
        List<String> nodes = set.nodes();
        if (ordinal >= nodes.size()) {
            throw new IOException("the set has only " + nodes.size() + " data nodes at the moment");
        }
        return set.connectTo(nodes.get(ordinal));
    }

    private void add(String where, Connector connector) {
        threads.add(Thread.ofVirtual().name("subscriber " + where).start(() -> run(where, connector)));
    }

    private void run(String where, Connector connector) {
        try {
            while (!ends) {
                try (NodeConnection connection = connector.connect()) {
                    listen(where, connection);
                } catch (IOException lost) {
                    TimeUnit.MILLISECONDS.sleep(RECONNECT_MILLIS);
                }
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    private void listen(String where, NodeConnection connection) throws IOException {
        connection.send(List.of("PSUBSCRIBE", ElementContainer.ANNOUNCED.key, KEYSPACE_PREFIX + "*"));
        while (!ends) {
            switch (connection.poll(POLL, REPLY_TIMEOUT).orElse(null)) {
                case RespReply.Failure(String error) -> throw new IOException("PSUBSCRIBE was refused: " + error);
                case RespReply.Sequence(List<RespReply> push) ->
                    notice(push, where).ifPresent(notices::add);
                case null, default -> {}
            }
        }
    }

    /// @param push `pmessage`, the pattern, the channel and the payload; or the confirmation of a subscription
    private static Optional<Notice> notice(List<RespReply> push, String where) {
        if (push.size() != 4
                || !(push.get(2) instanceof RespReply.Bulk(String channel))
                || !(push.get(3) instanceof RespReply.Bulk(String payload))) {
            return Optional.empty();
        }
        if (channel.equals(ElementContainer.ANNOUNCED.key)) {
            return Optional.of(new Notice(ElementContainer.ANNOUNCED, Verb.ADD, Long.parseLong(payload), where));
        }
        long element = Long.parseLong(channel.substring(KEYSPACE_PREFIX.length()));
        return Optional.of(
                new Notice(ElementContainer.KEYS, payload.equals("del") ? Verb.REMOVE : Verb.ADD, element, where));
    }

    /// Stops the subscribers, and returns what they received.
    List<Notice> finish() throws InterruptedException {
        ends = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(notices);
    }

    @Override
    public void close() {
        ends = true;
    }
}
