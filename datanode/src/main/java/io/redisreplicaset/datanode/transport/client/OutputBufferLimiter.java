package io.redisreplicaset.datanode.transport.client;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.OutputLimits;
import io.redisreplicaset.datanode.engine.Sessions;
import org.jspecify.annotations.Nullable;

/// Enforces `client-output-buffer-limit` by disconnecting the client. A client that has yet to authenticate is
/// disconnected at [#CHECK_FROM_BYTES], so that it cannot fill the memory with error replies.
///
/// Some output is held back until enough replicas have acknowledged a write. Held push messages, such as Pub/Sub, count
/// towards the limit. Held replies do not, because the client's next requests are delayed instead.
final class OutputBufferLimiter {
    /// Output below this size is not checked. Redis does not count it either.
    private static final long CHECK_FROM_BYTES = 16 * 1024;

    private final Sessions sessions;
    private long aboveSoftSinceNanos;
    private boolean isAboveSoft;

    OutputBufferLimiter(Sessions sessions) {
        this.sessions = sessions;
    }

    /// Checks the limits. Called after each write and periodically, because a soft limit can expire without new output.
    void check(ClientSession session, @Nullable Client client) {
        long pending = session.pendingBytes() + (client == null ? 0 : client.heldBytes() - client.exemptHeldBytes());
        if (client == null || client.isReplica() || pending < checkFromBytes()) {
            isAboveSoft = false;
            return;
        }
        OutputLimits.Limit limit = client.outputLimit(sessions.settings().get(Directives.OUTPUT_LIMITS));
        if (hasYetToAuthenticate(client) || isOver(limit, pending)) {
            sessions.log("Client id=" + client.id() + " addr=" + session.remoteAddress()
                    + " scheduled to be closed ASAP for overcoming of output buffer limits.");
            sessions.stats().outputLimitDisconnections += session.isClosing() ? 0 : 1;
            session.abort();
        }
    }

    private long checkFromBytes() {
        return sessions.clients().limitsSmallOutput() ? 1 : CHECK_FROM_BYTES;
    }

    private boolean hasYetToAuthenticate(Client client) {
        return !client.hasEverAuthenticated()
                && client.isOrdinary()
                && sessions.access().needsLogin();
    }

    private boolean isOver(OutputLimits.Limit limit, long pending) {
        if (limit.hardBytes() > 0 && pending >= limit.hardBytes()) {
            return true;
        }
        if (limit.softBytes() == 0 || pending < limit.softBytes()) {
            isAboveSoft = false;
            return false;
        }
        long now = System.nanoTime();
        if (!isAboveSoft) {
            isAboveSoft = true;
            aboveSoftSinceNanos = now;
        }
        return now - aboveSoftSinceNanos > limit.softSeconds() * 1_000_000_000L;
    }
}
