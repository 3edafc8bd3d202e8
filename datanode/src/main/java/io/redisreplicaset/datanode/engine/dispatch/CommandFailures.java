package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.cluster.ClusterErrors;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.AtomicWork;
import io.redisreplicaset.datanode.engine.limits.LimitReport;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// Handles rejected and failed commands: the error reply, the statistics, the open transaction and replication.
public final class CommandFailures {
    /// The error for the commands that a broken script or transaction no longer runs.
    static final String PARTIAL = "OOM the script or transaction ran out of memory and ran only in part: its writes so"
            + " far were not undone. Do less at once, or raise " + ErrorReply.MEMORY_LIMIT;

    static final String EXEC_ABORT = "EXECABORT Transaction discarded because of: ";

    private static final String ROLLED_BACK =
            "OOM the script or transaction ran out of memory, and the set is failing over"
                    + " to discard all its writes. They remain only if that failover fails. Do less at once, or raise "
                    + ErrorReply.MEMORY_LIMIT;

    private final ServerContext node;
    private final AtomicWork work;
    private final LimitReport report;
    private Rollback rollback = (_, _) -> false;

    /// The most severe failure of a replicated command since [#takeUnapplied]; the first one on a tie.
    private @Nullable UnappliedCommand unapplied;

    CommandFailures(ServerContext node, MemoryLimits limits) {
        this.node = node;
        this.work = limits.reservations().work();
        this.report = limits.report();
    }

    /// See [ScriptWatch#awaitRollback].
    public interface Rollback {
        boolean run(Client client, Runnable onFenced);
    }

    public void rollsBackBy(Rollback wanted) {
        rollback = wanted;
    }

    /// Ends a script or transaction that ran out of memory after it had written. Its writes are not yet propagated.
    ///
    /// @param isNextReply whether all earlier replies of the client have left the engine
    void endBroken(Client client, boolean isNextReply) {
        // If the client were only closed, its library might repeat the request on the new master.
        boolean isRolledBack = rollback.run(client, () -> {
            if (isNextReply && client.heldBytes() == 0) {
                client.connection().sendError(ROLLED_BACK);
            }
        });
        report.broken(client, isRolledBack, isRolledBack ? ROLLED_BACK : PARTIAL);
    }

    /// Ends a transaction that lacked memory before its first write, but after another effect such as a PUBLISH.
    void endedInPart(Client client) {
        report.broken(client, false, PARTIAL);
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
        reportIfLacksMemory(client, refused);
        if (spec != null) {
            spec.stats().rejected();
        }
        if (spec != null && spec.has(CommandFlag.EXECUTES)) {
            client.transaction(null);
            node.watches().unwatchAll(client);
            // A cluster client must see a redirect's own error code to follow it.
            String prefix = ClusterErrors.includes(refused) ? "" : EXEC_ABORT;
            reply.replaceWithError(replyMark, prefix + withoutCode(refused.text()));
            return;
        }
        reply.replaceWithError(replyMark, refused.text());
        Transaction transaction = client.transaction();
        if (transaction != null) {
            transaction.markAborted();
        }
    }

    /// Logs and counts a refusal for memory. Unlike [#fail], this does not stop a running script.
    void reportIfLacksMemory(Client client, ErrorReply error) {
        if (error.lacksMemory()) {
            report.refused(client, error.text());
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

    /// Fails a command whose reply found no memory, or exceeds the client's output limit. In the second case its
    /// transaction goes on, as in Redis.
    void failOverflow(Invocation in, int replyMark, boolean isOverOutputLimit) {
        ErrorReply tooLarge = ErrorReply.replyTooLarge();
        fail(in, replyMark, isOverOutputLimit ? new ErrorReply(tooLarge.text()) : tooLarge);
        if (isOverOutputLimit) {
            closeForOutputLimit(in.client());
        }
    }

    /// Fails a command that has started: the error replaces any output after `replyMark`.
    void fail(Invocation in, int replyMark, ErrorReply failure) {
        reportIfLacksMemory(in.client(), failure);
        // A request that is served during a long script is no part of that script's work.
        boolean stopsWork = failure.lacksMemory()
                && (in.isInTransaction() || !node.scripts().isBusy());
        if (stopsWork) {
            if (in.isInTransaction() && in.dirty() > 0 && !in.client().isUpstream()) {
                // The failed command may itself be the first write.
                work.wrote(node.keyspace().memory().compactedBytes());
            }
            work.lackedMemory();
        }
        String error = stopsWork && work.isBroken() ? PARTIAL : failure.text();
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
