package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.OvertakenWrite;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Environment;

/// Logs and counts what limits and flow control have cost: refused requests, closed clients and broken atomic work.
public final class MemoryReport {
    /// Clients retry refused requests, so those are logged at most this often.
    private static final long LOG_INTERVAL_NANOS = 1_000_000_000;

    private static final String REFUSED = "Refused a request of client ";

    private final Environment env;
    private final NodeStats stats;
    private long nextLogNanos;

    public MemoryReport(Environment env, NodeStats stats) {
        this.env = env;
        this.stats = stats;
        this.nextLogNanos = env.clock().nanos();
    }

    public void refused(Client client, String error) {
        stats.memoryRefusals++;
        logRateLimited(REFUSED, client, error);
    }

    public void abandoned(Client client) {
        stats.abandonedWrites++;
        logRateLimited(REFUSED, client, OvertakenWrite.ERROR);
    }

    public void quorumTimedOut(Client client, String error) {
        stats.failedWith(error);
        logRateLimited("Closing client ", client, error);
    }

    private void logRateLimited(String action, Client client, String error) {
        if (env.clock().nanos() - nextLogNanos >= 0) {
            nextLogNanos = env.clock().nanos() + LOG_INTERVAL_NANOS;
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
