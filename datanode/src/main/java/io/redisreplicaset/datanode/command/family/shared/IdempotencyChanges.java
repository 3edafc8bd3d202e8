package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.persistence.rdb.IdempotencyRecord;
import io.redisreplicaset.datanode.value.IdempotencyTable;
import io.redisreplicaset.datanode.value.StreamValue;

/// Changes a stream's state for `XADD … IDMP`. A master and its replicas apply the same [IdempotencyRecord].
public final class IdempotencyChanges {
    // Argument indexes in the result of IdempotencyRecord.toCommand.
    private static final int NAME = 3;
    private static final int RECORD = 4;
    private static final int KEY = 6;

    private IdempotencyChanges() {}

    /// Reserves memory for a record. Call it before the command changes anything.
    public static void reserve(Invocation in, IdempotencyRecord record) {
        in.node().keyspace().memory().reserveForElement(record.size());
    }

    /// Applies a record to the stream that argument 1 names, and propagates it.
    public static void commit(Invocation in, StreamValue stream, IdempotencyRecord record) {
        apply(in, stream, record);
        in.propagateInstead(record.toCommand(in.bytes(1)));
    }

    /// Whether this REPLCONF comes from the master or the AOF and carries the state of `XADD … IDMP`.
    public static boolean isReplicated(Invocation in) {
        return in.client().isUpstream() && in.count() == KEY + 1 && in.is(NAME, IdempotencyRecord.NAME);
    }

    public static void applyReplicated(Invocation in) {
        IdempotencyRecord record = IdempotencyRecord.decode(in.bytes(RECORD));
        if (record == null) {
            throw ErrorReply.syntax();
        }
        StreamValue stream = in.stream(in.lookupWrite(KEY));
        if (stream == null) {
            throw ErrorReply.noSuchKey();
        }
        // The dispatcher does this only for write commands, which REPLCONF is not.
        if (!in.node().keyspace().prepare(record.size(), 1)) {
            throw ErrorReply.memoryRefused();
        }
        reserve(in, record);
        apply(in, stream, record);
    }

    private static void apply(Invocation in, StreamValue stream, IdempotencyRecord record) {
        IdempotencyTable table = stream.idempotency();
        if (table != null && !table.header().hasLimitsOf(record.header())) {
            in.database().freeValue(stream.detachIdempotency());
        } else if (table != null && record.id() != null) {
            // Expire by the entry's timestamp, so a lagging replica matches its master. Cap future timestamps at now.
            table.removeSomeExpired(Math.clamp(record.id().entry().millis(), 0, in.nowMillis()));
        }
        record.applyTo(stream);
        in.changed();
    }
}
