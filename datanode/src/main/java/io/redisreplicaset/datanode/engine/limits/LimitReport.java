package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.OvertakenWrite;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Environment;
import java.util.EnumMap;
import java.util.Map;

/// Logs and counts what limits and flow control have cost: refused requests, closed clients and broken atomic work.
public final class LimitReport {
    /// Clients retry refused requests, so each [Event] is logged at most this often.
    private static final long LOG_INTERVAL_NANOS = 1_000_000_000;

    private enum Event {
        REFUSED,
        ABANDONED,
        QUORUM_TIMEOUT
    }

    private final Environment env;
    private final NodeStats stats;
    private final Map<Event, Long> loggedNanos = new EnumMap<>(Event.class);

    public LimitReport(Environment env, NodeStats stats) {
        this.env = env;
        this.stats = stats;
    }

    public void refused(Client client, String error) {
        stats.memoryRefusals++;
        logRateLimited(Event.REFUSED, client, error);
    }

    public void abandoned(Client client) {
        stats.abandonedWrites++;
        logRateLimited(Event.ABANDONED, client, OvertakenWrite.ERROR);
    }

    public void quorumTimedOut(Client client, String error) {
        stats.failedWith(error);
        logRateLimited(Event.QUORUM_TIMEOUT, client, error);
    }

    private void logRateLimited(Event event, Client client, String error) {
        long now = env.clock().nanos();
        Long last = loggedNanos.get(event);
        if (last == null || now - last >= LOG_INTERVAL_NANOS) {
            loggedNanos.put(event, now);
            String action = event == Event.QUORUM_TIMEOUT ? "Closing client " : "Refused a request of client ";
            env.log().warning(action + nameOf(client) + ": " + error);
        }
    }

    public void closed(Client client, long bufferBytes) {
        closed(nameOf(client), "buffers", bufferBytes);
    }

    void closed(String client, String buffers, long bytes) {
        stats.evictedClients++;
        env.log()
                .warning("Closing client " + client + ": memory is short, and its " + buffers + " take " + bytes
                        + " bytes. Fix that client, or raise " + ErrorReply.MEMORY_LIMIT);
    }

    /// Reports a script or transaction that ran out of memory after it had written.
    public void broken(Client client, boolean isRolledBack, String error) {
        if (isRolledBack) {
            stats.rolledBackRequests++;
        } else {
            stats.partialRequests++;
        }
        env.log().warning("A request of client " + nameOf(client) + " failed: " + error);
    }

    private static String nameOf(Client client) {
        return "id=" + client.id() + " addr=" + client.connection().remoteAddress();
    }
}
