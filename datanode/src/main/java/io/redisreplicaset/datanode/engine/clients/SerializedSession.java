package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.Subscriptions.Kind;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.dispatch.CommandLookup;
import io.redisreplicaset.datanode.engine.propagation.HeldAnnouncements;
import io.redisreplicaset.datanode.engine.propagation.Mastership;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Serializes a client's session (user, database, subscriptions and so on), so that a new master can take the client
/// over.
///
/// Each field is a RESP array of name and value. The commands of an open transaction follow the field `multi`. See
/// `docs/development/node-protocol.md`.
public final class SerializedSession {
    private final ServerContext node;
    private final Client client;

    /// The old master's replication offset when it passed this client to the new master.
    private long leftAtOffset;

    // Pub/Sub messages that the old master had not yet sent to this client. They may be sent only if this node has the
    // writes up to `heldOffset` of `heldReplicationId`.
    private final List<byte[]> held = new ArrayList<>();
    private String heldReplicationId = "";
    private long heldOffset;

    private SerializedSession(ServerContext node, Client client) {
        this.node = node;
        this.client = client;
    }

    /// Serializes the client's session.
    ///
    /// @param held the Pub/Sub messages not yet sent to the client; null if there are none
    /// @return empty if the session is too large
    static Optional<byte[]> of(
            Client client, ReplicationStream stream, Mastership mastership, @Nullable HeldAnnouncements held) {
        RespWriter out = new RespWriter(256, Connection.MAX_STATE_BYTES);
        try {
            writeSettings(out, client, stream.offset());
            if (held != null) {
                field(out, "held-replid", mastership.succession().replicationId());
                field(out, "held-offset", held.offset());
                held.output().forEach(output -> field(out, "held", output.bytes()));
            }
            client.subscriptions().channels().forEach(name -> field(out, "channel", name.bytes()));
            client.subscriptions().patterns().forEach(name -> field(out, "pattern", name.bytes()));
            client.subscriptions().shardChannels().forEach(name -> field(out, "shard-channel", name.bytes()));
            Transaction open = client.transaction();
            if (open != null) {
                out.reserve(open.argumentBytes());
                field(out, "multi", open.isAborted() ? "broken" : "open");
                open.forEach((_, request) -> out.request(request));
            }
        } catch (RespOverflowException _) {
            return Optional.empty();
        }
        return Optional.of(out.toBytes());
    }

    public static byte[] ofNewExternalClient() {
        RespWriter out = new RespWriter(32);
        field(out, "external", 1);
        return out.toBytes();
    }

    private static void writeSettings(RespWriter out, Client client, long offset) {
        field(out, "offset", offset);
        if (client.isAuthenticated()) {
            field(out, "user", RuleText.bytes(client.user().name()));
        }
        field(out, "db", client.database());
        field(out, "protocol", client.protocol());
        field(out, "name", client.name());
        field(out, "lib-name", client.libraryName());
        field(out, "lib-ver", client.libraryVersion());
        field(out, "reply", word(client.replyMode()));
        field(out, "no-evict", client.isNoEvict() ? 1 : 0);
        field(out, "no-touch", client.isNoTouch() ? 1 : 0);
        if (client.isImportSource()) {
            field(out, "import-source", 1); // only if set, because earlier releases reject the field
        }
        if (client.isReadOnly()) {
            field(out, "read-only", 1);
        }
        if (client.isExternal()) {
            field(out, "external", 1);
        }
        field(out, "last-write", client.lastWriteOffset());
        field(out, "watches", client.watched().areAny() ? 1 : 0);
    }

    private static String word(Client.ReplyMode mode) {
        return mode.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void field(RespWriter out, String name, long value) {
        field(out, name, Long.toString(value));
    }

    private static void field(RespWriter out, String name, String value) {
        field(out, name, value.getBytes(StandardCharsets.UTF_8));
    }

    private static void field(RespWriter out, String name, byte[] value) {
        out.request(name.getBytes(StandardCharsets.US_ASCII), value);
    }

    /// Restores the session of a client that was moved here from the old master, and sends the Pub/Sub messages
    /// that it missed during the move.
    ///
    /// @throws ErrorReply the session cannot be restored, and the client must be disconnected
    static void restore(ServerContext node, Client client, byte[] state, Mastership mastership) {
        SerializedSession restored = new SerializedSession(node, client);
        RequestParser parser = new RequestParser();
        parser.limits(state.length, true);
        try {
            for (int at = 0; at < state.length; at += parser.consumed()) {
                if (!parser.parse(state, at, state.length)) {
                    throw new ErrorReply("ERR session state ends in the middle of a field");
                }
                restored.take(parser.request());
            }
        } catch (RespProtocolException broken) {
            throw new ErrorReply("ERR session state is malformed: " + broken.getMessage());
        }
        if (client.lastWriteOffset() > mastership.startOffset()) {
            // The client's last write was lost in the change of master. Disconnect the client so that it notices.
            // Otherwise a later WAIT could wrongly report that write as replicated.
            throw new ErrorReply("ERR the client's last write did not reach the new master");
        }
        if (!restored.held.isEmpty()
                && !mastership.succession().includes(restored.heldReplicationId, restored.heldOffset)) {
            throw new ErrorReply("ERR pending messages depend on writes that did not reach the new master");
        }
        restored.catchUp();
        if (node.cluster().isEnabled() && client.subscriptions().count() > 0) {
            node.cluster().recheckClients(); // a shard channel's slot may have moved during the handoff
        }
    }

    private void take(Request line) {
        Transaction open = client.transaction();
        if (open != null && line.count() > 0) {
            // EXEC rechecks the ACL for each queued command.
            open.queue(commandOf(line), line);
        } else if (line.count() == 2) {
            set(line);
        } else {
            throw new ErrorReply("ERR session state: expected a field and a value, got " + line.count() + " arguments");
        }
    }

    private CommandSpec commandOf(Request request) {
        Command command = new CommandLookup(node).find(client, request);
        CommandSpec spec = command.spec();
        if (!spec.acceptsArity(request.count())) {
            throw ErrorReply.wrongArity(spec.name());
        }
        return command.specFor(node, request);
    }

    private void set(Request line) {
        switch (line.text(0)) {
            case "offset" -> leftAtOffset = number(line, 0, Long.MAX_VALUE - 1);
            case "user" -> client.loggedIn(user(RuleText.of(line.bytes(1))));
            case "db" -> client.database((int) number(line, 0, node.keyspace().databaseCount() - 1L));
            case "protocol" -> client.protocol((int) number(line, 2, 3));
            case "name" -> node.clients().name(client, line.text(1));
            case "lib-name" -> node.clients().libraryName(client, line.text(1));
            case "lib-ver" -> node.clients().libraryVersion(client, line.text(1));
            case "reply" -> client.replyMode(replyMode(line.text(1)));
            case "no-evict" -> client.noEvict(number(line, 0, 1) == 1);
            case "no-touch" -> client.noTouch(number(line, 0, 1) == 1);
            case "import-source" -> importSource(number(line, 0, 1) == 1);
            case "read-only" -> client.readOnly(number(line, 0, 1) == 1);
            case "external" -> client.external(number(line, 0, 1) == 1);
            case "last-write" -> client.lastWriteOffset(number(line, 0, Long.MAX_VALUE));
            case "watches" -> watch(number(line, 0, 1) == 1);
            case "channel" -> subscribe(line, Kind.CHANNEL);
            case "pattern" -> subscribe(line, Kind.PATTERN);
            case "shard-channel" -> subscribe(line, Kind.SHARD_CHANNEL);
            case "held-replid" -> heldReplicationId = line.text(1);
            case "held-offset" -> heldOffset = number(line, 0, Long.MAX_VALUE);
            case "held" -> held.add(line.bytes(1));
            case "multi" -> beginTransaction(line.is(1, "broken"));
            // Reject unknown fields instead of skipping them: the client may depend on that session state.
            default ->
                throw new ErrorReply("ERR session state has the unknown field '" + CommandLookup.nameIn(line) + "'");
        }
    }

    private static long number(Request line, long min, long max) {
        if (!line.isLong(1) || line.asLong(1) < min || line.asLong(1) > max) {
            throw new ErrorReply(
                    "ERR " + line.text(0) + ": expected " + min + " to " + max + ", got '" + line.text(1) + "'");
        }
        return line.asLong(1);
    }

    /// Looks up an enabled ACL user. It never returns the internal user with which nodes log in to each other.
    private User user(String name) {
        User user = node.access().users().find(name);
        if (user == null || !user.rules().isOn()) {
            throw new ErrorReply("WRONGPASS the client's user is unknown or disabled on the new master");
        }
        return user;
    }

    private static Client.ReplyMode replyMode(String word) {
        return Arrays.stream(Client.ReplyMode.values())
                .filter(mode -> word(mode).equals(word))
                .findFirst()
                .orElseThrow(() -> new ErrorReply("ERR reply: expected on, off, skip-next or skipping, got " + word));
    }

    /// Refuses an importer unless `import-mode` is on, because the keys that it writes would expire unnoticed.
    private void importSource(boolean isOn) {
        if (isOn && !node.settings().isOn(Directives.IMPORT_MODE)) {
            throw new ErrorReply("ERR the client is an import source, but import-mode is off on the new master");
        }
        client.importSource(isOn);
    }

    /// Makes the next EXEC fail if the client used WATCH on the old master, because the keys may have changed
    /// unnoticed while the client was moved. The client retries as after any conflict.
    private void watch(boolean hasWatched) {
        if (hasWatched) {
            client.watched().touch();
        }
    }

    private void subscribe(Request line, Kind kind) {
        byte[] name = line.bytes(1);
        if (!client.user().rules().allowsChannel(name, kind == Kind.PATTERN)) {
            throw new ErrorReply(
                    "NOPERM the client's user has no permission for a subscribed channel on the new master");
        }
        node.pubSub().subscribe(client, kind, new KeyBytes(name));
    }

    private void beginTransaction(boolean isBroken) {
        Transaction open = new Transaction(node.clients().queryBufferBudget());
        if (isBroken) {
            open.markAborted();
        }
        client.transaction(open);
    }

    private void catchUp() {
        boolean isSubscriber = client.subscriptions().count() > 0;
        if (isSubscriber && !node.pubSub().recent().areAllSince(leftAtOffset)) {
            throw new ErrorReply("ERR the client may have missed messages");
        }
        held.forEach(output -> client.pushes().announce(RespWriter.of(output)));
        if (isSubscriber) {
            node.pubSub().deliverRecent(client);
        }
    }
}
