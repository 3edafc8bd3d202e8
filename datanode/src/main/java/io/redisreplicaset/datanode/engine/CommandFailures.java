package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.CommandFlag;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.Node;
import io.redisreplicaset.datanode.command.Transaction;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// What follows when a command is refused or fails: for its reply, the counters, its transaction and the history.
final class CommandFailures {
    static final String TOO_LARGE = "ERR the reply is too large to be sent";

    private final Node node;

    /// The first that failed since [#takeUnapplied].
    private @Nullable UnappliedCommand unapplied;

    CommandFailures(Node node) {
        this.node = node;
    }

    /// What failed of the history that comes from upstream, since this was last asked; null where nothing did.
    @Nullable
    UnappliedCommand takeUnapplied() {
        UnappliedCommand first = unapplied;
        unapplied = null;
        return first;
    }

    /// Counts an error, and remembers it where the command came from upstream.
    ///
    /// @param spec null where the request names no command
    void note(Client client, @Nullable CommandSpec spec, Request request, String error) {
        node.stats().failedWith(error);
        if (!client.isUpstream()) {
            return;
        }
        UnappliedCommand failed = spec == null
                ? new UnappliedCommand(CommandLookup.nameIn(request), error)
                : new UnappliedCommand(spec, error);
        if (unapplied == null || weight(failed) > weight(unapplied)) {
            unapplied = failed;
        }
    }

    /// Within a transaction a failure that may be passed over must not hide one that may not.
    private static int weight(UnappliedCommand failed) {
        if (failed.isMessage()) {
            return 0;
        }
        return failed.metOtherData() ? 1 : 2;
    }

    /// Answers a request that was not run. A transaction that it belongs to will not run either.
    ///
    /// @param spec null where the request names no command
    void refuse(Client client, @Nullable CommandSpec spec, ErrorReply refused, RespWriter reply, int replyMark) {
        if (spec != null) {
            spec.stats().rejected();
        }
        if (spec != null && spec.has(CommandFlag.EXECUTES)) {
            client.transaction(null);
            node.watches().unwatchAll(client);
            reply.failBehind(replyMark, "EXECABORT Transaction discarded because of: " + withoutCode(refused.text()));
            return;
        }
        reply.failBehind(replyMark, refused.text());
        Transaction transaction = client.transaction();
        if (transaction != null) {
            transaction.breakIt();
        }
    }

    /// The text of an error without `ERR`; another code stays.
    private static String withoutCode(String error) {
        return error.startsWith("ERR ") ? error.substring(4) : error;
    }

    /// Closes a client whose reply would be larger than its output limit.
    void cutOff(Client client) {
        node.control()
                .log("Client id=" + client.id() + " addr=" + client.connection().remoteAddress()
                        + " closed for overcoming of output buffer limits.");
        client.closeAfterReply();
        client.connection().close();
    }

    /// Answers a command that has begun to run: the error replaces what it has replied behind `replyMark`.
    void fail(Invocation in, int replyMark, String error) {
        in.spec().stats().failed();
        note(in.client(), in.spec(), in.request(), error);
        in.reply().failBehind(replyMark, error);
        if (in.changes().areToldByRequest() && !in.client().isUpstream()) {
            failedHalfway(in, error);
        }
    }

    /// A command has changed data and then failed, which no handler may do. Its request would have the replicas do all
    /// of it: they are not told that, and copy the data as they are here.
    private void failedHalfway(Invocation in, String error) {
        in.propagateNothing();
        if (node.replication().writesHistory()) {
            node.control()
                    .log("== CRITICAL == '" + in.spec().name() + "' has failed when it had changed data already: '"
                            + error + "'. All replicas have to copy the data anew");
            node.replication().disownHistory();
        }
    }
}
