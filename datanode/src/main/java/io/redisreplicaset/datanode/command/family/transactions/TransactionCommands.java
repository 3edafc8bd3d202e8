package io.redisreplicaset.datanode.command.family.transactions;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.EXECUTES;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.SKIP_SLOWLOG;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STREAM_FRAMING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.TRANSACTION;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.notify.WatchTable;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;

/// MULTI queues commands, and EXEC runs them unless a watched key has changed.
public final class TransactionCommands {
    private TransactionCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.TRANSACTIONS, "multi", 1, "1.2.0", "Begins a transaction.")
                .complexity("O(1)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY, TRANSACTION, STREAM_FRAMING)
                .runs(TransactionCommands::multi));
        table.add(define(CommandGroup.TRANSACTIONS, "exec", 1, "1.2.0", "Runs the queued commands.")
                .flags(NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG, TRANSACTION, EXECUTES, STREAM_FRAMING)
                .runs(TransactionCommands::exec));
        table.add(define(
                        CommandGroup.TRANSACTIONS,
                        "discard",
                        1,
                        "2.0.0",
                        "Cancels the transaction and drops its queued commands.")
                .complexity("O(N)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY, TRANSACTION, STREAM_FRAMING)
                .runs(TransactionCommands::discard));
        table.add(define(
                        CommandGroup.TRANSACTIONS,
                        "watch",
                        -2,
                        "2.2.0",
                        "Makes the next transaction fail if any of the keys changes.")
                .arguments("key...")
                .complexity("O(1)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY, TRANSACTION)
                .keys(1, -1, KeyUse.INSPECTS)
                .runs(TransactionCommands::watch));
        table.add(define(CommandGroup.TRANSACTIONS, "unwatch", 1, "2.2.0", "Stops watching all keys.")
                .complexity("O(1)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
                .runs(in -> {
                    in.node().watches().unwatchAll(in.client());
                    in.reply().ok();
                }));
    }

    private static void multi(Invocation in) {
        if (in.client().transaction() != null) {
            throw new ErrorReply("ERR MULTI calls can not be nested");
        }
        in.client()
                .transaction(new Transaction(
                        in.client().isUpstream()
                                ? new QueryBufferBudget(
                                        Long.MAX_VALUE, in.node().memory())
                                : in.node().clients().queryBufferBudget()));
        in.reply().ok();
    }

    private static void exec(Invocation in) {
        Client client = in.client();
        Transaction transaction = client.transaction();
        if (transaction == null) {
            throw new ErrorReply("ERR EXEC without MULTI");
        }
        client.detachTransaction();
        boolean hasEnded = true;
        try {
            hasEnded = run(in, client, transaction);
        } finally {
            if (hasEnded) {
                in.node().watches().unwatchAll(client);
                transaction.release();
            } else {
                client.transaction(transaction);
            }
        }
    }

    /// Returns false if the transaction is postponed. Its keys then stay watched.
    private static boolean run(Invocation in, Client client, Transaction transaction) {
        if (transaction.isAborted()) {
            throw new ErrorReply("EXECABORT Transaction discarded because of previous errors.");
        }
        if (client.watched().isTouched()
                || WatchTable.hasExpired(client, in.node().keyspace()::database, in.nowMillis())) {
            in.reply().nilArray();
            return true;
        }
        in.reply().array(transaction.size());
        return in.node().control().runTransaction(in, transaction);
    }

    private static void discard(Invocation in) {
        if (in.client().transaction() == null) {
            throw new ErrorReply("ERR DISCARD without MULTI");
        }
        in.client().transaction(null);
        in.node().watches().unwatchAll(in.client());
        in.reply().ok();
    }

    private static void watch(Invocation in) {
        if (in.client().transaction() != null) {
            throw new ErrorReply("ERR WATCH inside MULTI is not allowed");
        }
        // If a watched key has already changed, EXEC will fail anyway, so no more keys need watching.
        if (!in.client().watched().isTouched()) {
            for (int i = 1; i < in.count(); i++) {
                in.node().watches().watch(in.client(), in.database(), in.bytes(i), in.nowMillis());
            }
        }
        in.reply().ok();
    }
}
