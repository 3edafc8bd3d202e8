package io.redisreplicaset.datanode.command.family.replication;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.function.BooleanSupplier;

/// WAITAOF (Redis 7.2): blocks until the client's writes are fsynced to the AOF, locally and on replicas.
final class WaitAofCommand implements BlockReason.AckCount {
    private static final String NO_FILE = "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

    private final Settings settings;
    private final ReplicationControl replication;
    private final BooleanSupplier isSyncedHere;
    private final long offset;
    private final boolean wantsLocal;
    private final long wantedReplicas;

    private WaitAofCommand(Invocation in, boolean wantsLocal, long wantedReplicas) {
        this.settings = in.node().settings();
        this.replication = in.node().replication();
        this.isSyncedHere = in.node().appendOnly().syncSoon();
        this.offset = in.client().lastWriteOffset();
        this.wantsLocal = wantsLocal;
        this.wantedReplicas = wantedReplicas;
    }

    static void run(Invocation in) {
        long local = in.longArgument(1);
        if (local != 0 && local != 1) {
            throw new ErrorReply("ERR value is out of range, value must between 0 and 1");
        }
        boolean wantsLocal = local == 1;
        int replicas = (int) in.longArgument(2, 0, Integer.MAX_VALUE, "ERR value is out of range, must be positive");
        long deadline = ReplicationCommands.deadlineNanos(in, 3);
        if (in.node().replication().isReplica()) {
            throw new ErrorReply("ERR WAITAOF cannot be used with replica instances. Please also note that writes to"
                    + " replicas are just local and are not propagated.");
        }
        if (wantsLocal && !in.node().settings().isOn(Directives.APPEND_ONLY)) {
            throw new ErrorReply(NO_FILE);
        }
        WaitAofCommand wait = new WaitAofCommand(in, wantsLocal, replicas);
        if (wait.isKnown() || in.isInTransaction()) {
            wait.write(in.reply());
            return;
        }
        in.client().block(new BlockReason.ForAcks(wait, deadline));
    }

    @Override
    public BlockReason.Demand demand() {
        return new BlockReason.Demand(wantedReplicas, true, wantsLocal);
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public boolean lacksReplicas() {
        return replication.replicasSyncedTo(offset) < wantedReplicas;
    }

    @Override
    public boolean isKnown() {
        return wasAofDisabled() || ((!wantsLocal || isSyncedHere.getAsBoolean()) && !lacksReplicas());
    }

    /// Whether this WAITAOF waits for a local fsync that will never happen, because CONFIG SET has turned the AOF off.
    private boolean wasAofDisabled() {
        return wantsLocal && !settings.isOn(Directives.APPEND_ONLY);
    }

    @Override
    public void write(RespWriter reply) {
        if (wasAofDisabled()) {
            reply.error(NO_FILE);
            return;
        }
        reply.array(2);
        reply.integer(isSyncedHere.getAsBoolean() ? 1 : 0);
        reply.integer(replication.replicasSyncedTo(offset));
    }
}
