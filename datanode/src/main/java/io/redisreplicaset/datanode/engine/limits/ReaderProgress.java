package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Follows the clients with much unread output, to distinguish those that read it from those that are stuck.
final class ReaderProgress {
    private static final long STUCK_NANOS = 1_000_000_000;

    /// Longer, because the reply to a write such as LPOP may be the only copy of its data.
    private static final long STUCK_AFTER_WRITE_NANOS = 5_000_000_000L;

    private record Sample(long sentBytes, long progressNanos) {}

    private Map<Client, Sample> samples = Map.of();

    void sample(Collection<Client> clients, long nowNanos) {
        Map<Client, Sample> next = new HashMap<>();
        for (Client client : clients) {
            long unread = client.connection().pendingBytes();
            if (unread >= MemoryPressure.LARGE_CLIENT_BYTES && client.isOrdinary()) {
                long sent = client.connection().totalOutputBytes() - unread;
                Sample last = samples.get(client);
                next.put(
                        client,
                        new Sample(sent, last == null || sent > last.sentBytes ? nowNanos : last.progressNanos));
            } else if (unread == 0
                    && client.heldBytes() == 0
                    && !client.pushes().isRunning()) {
                client.awaitsWriteReply(false);
            }
        }
        samples = next;
    }

    boolean isStuck(Client client, long nowNanos) {
        Sample last = samples.get(client);
        return last != null
                && nowNanos - last.progressNanos >= (client.awaitsWriteReply() ? STUCK_AFTER_WRITE_NANOS : STUCK_NANOS);
    }

    /// The memory of the output that its clients are still reading.
    long drainingBytes(long nowNanos) {
        return samples.keySet().stream()
                .filter(client -> !isStuck(client, nowNanos))
                .mapToLong(client -> residentBytes(client.connection()))
                .sum();
    }

    private static long residentBytes(Connection connection) {
        return Math.max(0, connection.pendingBytes() - connection.spilledOutputBytes());
    }
}
