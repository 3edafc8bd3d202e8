package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.cluster.ClusterErrors;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// Handles rejected and failed commands: the error reply, the statistics, the open transaction and replication.
public final class CommandFailures {
    static final String TOO_LARGE =
            "ERR the reply is too large to be sent. Request less at once, or raise " + MemoryBudget.LIMIT_NAME;

    private final ServerContext node;

    /// The most severe failure of a replicated command since [#takeUnapplied]; the first one on a tie.
    private @Nullable UnappliedCommand unapplied;

    CommandFailures(ServerContext node) {
        this.node = node;
    }

    /// Returns and clears the recorded failure of a replicated command; null if none failed.
    public @Nullable UnappliedCommand takeUnapplied() {
        UnappliedCommand first = unapplied;
        unapplied = null;
        return first;
    }

    /// Counts an error, and records it if the command came from the upstream.
    ///
    /// @param spec null for an unknown command
    void recordError(Client client, @Nullable CommandSpec spec, Request request, String error) {
        node.stats().failedWith(error);
        if (!client.isUpstream()) {
            return;
        }
        UnappliedCommand failed = spec == null
                ? new UnappliedCommand(CommandLookup.nameIn(request), error)
                : new UnappliedCommand(spec, error);
        if (unapplied == null || severity(failed) > severity(unapplied)) {
            unapplied = failed;
        }
    }

    /// Ranks failures by severity, so that an ignorable one does not hide a fatal one in the same transaction.
    private static int severity(UnappliedCommand failed) {
        if (failed.isMessage()) {
            return 0;
        }
        if (failed.isUnsupported() || failed.lackedMemory()) {
            return 3;
        }
        return failed.isDivergence() ? 1 : 2;
    }

    /// Replies with an error to a rejected request, and makes any open transaction abort.
    ///
    /// @param spec null for an unknown command
    void refuse(Client client, @Nullable CommandSpec spec, ErrorReply refused, RespWriter reply, int replyMark) {
        if (spec != null) {
            spec.stats().rejected();
        }
        if (spec != null && spec.has(CommandFlag.EXECUTES)) {
            client.transaction(null);
            node.watches().unwatchAll(client);
            // A cluster client must see a redirect's own error code to follow it.
            String prefix = ClusterErrors.includes(refused) ? "" : "EXECABORT Transaction discarded because of: ";
            reply.replaceWithError(replyMark, prefix + withoutCode(refused.text()));
            return;
        }
        reply.replaceWithError(replyMark, refused.text());
        Transaction transaction = client.transaction();
        if (transaction != null) {
            transaction.markAborted();
        }
    }

    /// Strips a leading `ERR`; other error codes are kept.
    private static String withoutCode(String error) {
        return error.startsWith("ERR ") ? error.substring(4) : error;
    }

    /// Closes a client whose reply would be larger than its output limit.
    public void closeForOutputLimit(Client client) {
        node.stats().outputLimitDisconnections += client.isClosing() ? 0 : 1;
        node.control()
                .log("Client id=" + client.id() + " addr=" + client.connection().remoteAddress()
                        + " closed for overcoming of output buffer limits.");
        client.closeAfterReply();
        client.connection().close();
    }

    /// Fails a command that has started: the error replaces any output after `replyMark`.
    void fail(Invocation in, int replyMark, String error) {
        in.spec().stats().failed();
        recordError(in.client(), in.spec(), in.request(), error);
        in.reply().replaceWithError(replyMark, error);
        if (in.changes().propagatesVerbatim() && !in.client().isUpstream()) {
            failedHalfway(in, error);
        }
    }

    /// Handles a command that failed after making part of its changes, which is a bug. Replicas would run the whole
    /// command and end up with different data, so they are forced into a full sync instead.
    private void failedHalfway(Invocation in, String error) {
        in.propagateNothing();
        if (node.replication().producesStream()) {
            node.control()
                    .log("== CRITICAL == '" + in.spec().name() + "' failed after it had changed data: '" + error
                            + "'. Forcing a full sync of all replicas");
            node.replication().forceFullSync();
        }
    }
}
