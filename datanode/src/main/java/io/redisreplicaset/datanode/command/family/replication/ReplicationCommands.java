package io.redisreplicaset.datanode.command.family.replication;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.BLOCKING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.CHANGES_ROLE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_ASYNC_LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_MULTI;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.RUNS_WHILE_PAUSED;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STREAM_FRAMING;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.family.shared.IdempotencyChanges;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespWriter;

/// The replication commands: REPLICAOF, FAILOVER, PSYNC, REPLCONF, ROLE, WAIT and WAITAOF. Also registers REPLICASET,
/// the internal command that the operator and the data nodes use.
public final class ReplicationCommands {
    /// The timeout cap: effectively forever, but without overflow in nanoseconds.
    private static final long LONGEST_WAIT_MILLIS = 4_000_000_000_000L;

    private ReplicationCommands() {}

    public static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.SERVER,
                        "replicaof",
                        3,
                        "5.0.0",
                        "Starts replicating from another server; NO ONE makes this server a master.")
                .arguments("args(host-port(host port:integer)|no-one(NO ONE))")
                .complexity("O(1)")
                .flags(ADMIN, NOSCRIPT, STALE, NO_ASYNC_LOADING, CHANGES_ROLE)
                .runs(ReplicationCommands::replicaOf));
        table.add(define(CommandGroup.SERVER, "slaveof", 3, "1.0.0", "The old name of REPLICAOF.")
                .arguments("args(host-port(host port:integer)|no-one(NO ONE))")
                .complexity("O(1)")
                .deprecated("5.0.0", "REPLICAOF")
                .flags(ADMIN, NOSCRIPT, STALE, NO_ASYNC_LOADING, CHANGES_ROLE)
                .runs(ReplicationCommands::replicaOf));
        table.add(define(CommandGroup.SERVER, "failover", -1, "6.2.0", "Swaps roles with a replica.")
                .arguments("[TO=target(host port:integer [FORCE])] [ABORT] [TIMEOUT=milliseconds:integer]")
                .complexity("O(1)")
                .flags(ADMIN, NOSCRIPT, STALE)
                .runs(in -> in.node().replication().failover(in)));
        table.add(define(
                        CommandGroup.SERVER,
                        "psync",
                        -3,
                        "2.8.0",
                        "Sent by a replica to request a partial or full sync.")
                .arguments("replicationid offset:integer")
                .flags(ADMIN, NOSCRIPT, NO_MULTI, NO_ASYNC_LOADING)
                .runs(in -> in.node().replication().sync(in)));
        table.add(define(CommandGroup.SERVER, "sync", 1, "1.0.0", "Sent by a replica to request a full sync.")
                .flags(ADMIN, NOSCRIPT, NO_MULTI, NO_ASYNC_LOADING)
                .runs(in -> in.node().replication().sync(in)));
        table.add(define(
                        CommandGroup.SERVER,
                        "replconf",
                        -1,
                        "3.0.0",
                        "Exchanges options and offsets between a replica and its master.")
                .complexity("O(1)")
                .internal()
                .flags(ADMIN, NOSCRIPT, LOADING, STALE, ALLOW_BUSY, STREAM_FRAMING)
                .runs(ReplicationCommands::replconf));
        table.add(define(
                        CommandGroup.SERVER,
                        "role",
                        1,
                        "2.8.12",
                        "Reports whether this server is a master or a replica, and its replication links.")
                .complexity("O(1)")
                .flags(NOSCRIPT, LOADING, STALE, FAST)
                .categories(Category.ADMIN, Category.DANGEROUS)
                .runs(in -> in.node().replication().role(in.reply())));
        table.add(define(
                        CommandGroup.GENERIC,
                        "wait",
                        3,
                        "3.0.0",
                        "Blocks until replicas have acknowledged this client's writes.")
                .arguments("numreplicas:integer timeout:integer")
                .complexity("O(1)")
                .hints("request_policy:all_shards", "response_policy:agg_min")
                .flags(BLOCKING)
                .categories(Category.CONNECTION)
                .runs(ReplicationCommands::await));
        table.add(define(
                        CommandGroup.GENERIC,
                        "waitaof",
                        4,
                        "7.2.0",
                        "Blocks until this client's writes are fsynced to the AOF, locally and on replicas.")
                .arguments("numlocal:integer numreplicas:integer timeout:integer")
                .complexity("O(1)")
                .hints("request_policy:all_shards", "response_policy:agg_min")
                .flags(BLOCKING)
                .categories(Category.CONNECTION)
                .runs(WaitAofCommand::run));
        table.add(define(
                        CommandGroup.SERVER,
                        "replicaset",
                        -2,
                        "7.0.0",
                        "Internal control command for the operator and the data nodes of a set.")
                .flags(ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, ALLOW_BUSY, RUNS_WHILE_PAUSED)
                .runs(in -> in.node().membership().run(in)));
    }

    private static void replicaOf(Invocation in) {
        if (in.node().membership().isMember()) {
            throw new ErrorReply(
                    "ERR This node belongs to a set: its coordinator chooses the master with REPLICASET PROMOTE"
                            + " and REPLICASET FOLLOW. Use the annotation redisreplicaset.io/switchover-to,"
                            + " or spec.source");
        }
        if (in.node().replication().isFailingOver()) {
            throw new ErrorReply("ERR REPLICAOF not allowed while failing over.");
        }
        if (in.client().isReplica()) {
            throw new ErrorReply("ERR Command is not valid when client is a replica.");
        }
        if (in.is(1, "no") && in.is(2, "one")) {
            in.node().replication().promote();
            in.reply().ok();
            return;
        }
        int port = (int) in.longArgument(2, 0, 65535, "ERR Invalid master port");
        boolean isKnown = in.node().replication().follow(in.text(1), port);
        if (isKnown) {
            in.reply().simple("OK Already connected to specified master");
        } else {
            in.reply().ok();
        }
    }

    private static void await(Invocation in) {
        ReplicationControl replication = in.node().replication();
        if (replication.isReplica()) {
            throw new ErrorReply(
                    "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica"
                            + " is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.");
        }
        long wanted = in.longArgument(1);
        long deadline = deadlineNanos(in, 2);
        long offset = in.client().lastWriteOffset();
        int reached = replication.replicasAt(offset);
        if (reached >= wanted || in.client().transaction() != null || in.isInTransaction()) {
            in.reply().integer(reached);
            return;
        }
        in.client().block(new BlockReason.ForAcks(new ReplicaAcks(replication, offset, wanted), deadline));
        replication.requestAcks();
    }

    /// Converts the timeout argument at `index` to a monotonic deadline.
    static long deadlineNanos(Invocation in, int index) {
        long timeoutMillis = Math.min(in.timeoutMillis(index), LONGEST_WAIT_MILLIS);
        return timeoutMillis == 0 ? Long.MAX_VALUE : in.nowNanos() + timeoutMillis * 1_000_000;
    }

    /// The condition of WAIT: `wanted` replicas have acknowledged `offset`.
    private record ReplicaAcks(ReplicationControl replication, long offset, long wanted)
            implements BlockReason.AckCount {
        @Override
        public BlockReason.Demand demand() {
            return new BlockReason.Demand(wanted, false, false);
        }

        @Override
        public boolean lacksReplicas() {
            return replication.replicasAt(offset) < wanted;
        }

        @Override
        public boolean isKnown() {
            return !lacksReplicas();
        }

        @Override
        public void write(RespWriter reply) {
            reply.integer(replication.replicasAt(offset));
        }
    }

    private static void replconf(Invocation in) {
        if (IdempotencyChanges.isReplicated(in)) {
            IdempotencyChanges.applyReplicated(in);
        } else {
            in.node().replication().replconf(in);
        }
    }
}
