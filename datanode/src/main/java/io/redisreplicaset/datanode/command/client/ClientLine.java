package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.Request;
import org.jspecify.annotations.Nullable;

/// One client as a line of CLIENT LIST.
///
/// It has exactly the fields of Redis 7.4, because some client libraries fail on a field that they do not know.
public final class ClientLine {
    private ClientLine() {}

    public static String of(Client client, long nowMillis) {
        return of(client, nowMillis, null);
    }

    /// Formats the client's CLIENT LIST line.
    ///
    /// @param running the current request if `client` is the calling client; otherwise null
    public static String of(Client client, long nowMillis, @Nullable Request running) {
        Transaction transaction = client.transaction();
        CommandSpec last = client.lastCommand();
        Connection connection = client.connection();
        int parsedBytes = connection.parsedInputBytes();
        long runningBytes = running == null ? 0 : running.rawLength();
        long argumentBytes = running == null ? 0 : running.argumentBytes();
        return "id=" + client.id()
                + " addr=" + client.connection().remoteAddress()
                + " laddr=" + client.connection().localAddress()
                + " fd=" + client.connection().descriptor()
                + " name=" + client.name()
                + " age=" + Math.max(0, nowMillis - client.createdMillis()) / 1000
                + " idle=" + Math.max(0, nowMillis - client.lastInteractionMillis()) / 1000
                + " flags=" + flags(client)
                + " db=" + client.database()
                + " sub=" + client.subscriptions().channels().size()
                + " psub=" + client.subscriptions().patterns().size()
                + " ssub=" + client.subscriptions().shardChannels().size()
                + " multi=" + (transaction == null ? -1 : transaction.size())
                + " watch=" + client.watched().keys().size()
                + " qbuf=" + (connection.inputBytes() - parsedBytes + runningBytes)
                + " qbuf-free=" + connection.freeInputBytes()
                + " argv-mem=" + (parsedBytes + argumentBytes)
                + " multi-mem=" + (transaction == null ? 0 : transaction.argumentBytes())
                // These CLIENT LIST fields describe Redis's per-client reply buffer. They are always 0, because here
                // all clients share one buffer.
                + " rbs=0 rbp=0 obl=0 oll=0"
                + " omem=" + (connection.pendingBytes() + client.heldBytes())
                + " tot-mem=" + (client.memoryBytes() + runningBytes + argumentBytes)
                + " events=" + (connection.pendingBytes() + client.heldBytes() > 0 ? "rw" : "r")
                + " cmd=" + (last == null ? "NULL" : last.name())
                + " user=" + RuleText.forDisplay(client.user().name())
                + " redir=" + Tracking.redirectOf(client.tracking())
                + " resp=" + client.protocol()
                + " lib-name=" + client.libraryName()
                + " lib-ver=" + client.libraryVersion();
    }

    /// The letters of the `flags` field.
    public static String flags(Client client) {
        StringBuilder flags = new StringBuilder();
        if (client.isReplica()) {
            flags.append(client.isMonitor() ? 'O' : 'S');
        }
        if (client.isMonitor() && !client.isReplica()) {
            flags.append('O');
        }
        if (client.isUpstream()) {
            flags.append('M');
        }
        if (client.subscriptions().count() > 0) {
            flags.append('P');
        }
        if (client.transaction() != null) {
            flags.append('x');
        }
        if (client.isBlocked()) {
            flags.append('b');
        }
        flags.append(trackingFlags(client.tracking()));
        if (client.watched().isTouched()) {
            flags.append('d');
        }
        if (client.isClosing()) {
            flags.append('c');
        }
        if (client.connection().remoteAddress().endsWith(":0")) {
            flags.append('U');
        }
        if (client.isReadOnly()) {
            flags.append('r');
        }
        if (client.isNoEvict()) {
            flags.append('e');
        }
        if (client.isNoTouch()) {
            flags.append('T');
        }
        if (client.isImportSource()) {
            flags.append('I');
        }
        return flags.isEmpty() ? "N" : flags.toString();
    }

    private static String trackingFlags(@Nullable Tracking tracking) {
        if (tracking == null) {
            return "";
        }
        return "t" + (tracking.isRedirectBroken() ? "R" : "") + (tracking.isBroadcast() ? "B" : "");
    }
}
