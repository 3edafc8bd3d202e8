package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.Rewrite;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Appends writes to the replication stream and the AOF buffer, in execution order.
///
/// All writes of one request (a command or a transaction, plus deletions of the expired keys that it found) are
/// buffered and appended together, inside MULTI/EXEC if there are several.
public final class Propagation {
    private static final byte[] SELECT = Ascii.bytes("SELECT");
    private static final byte[] MULTI = Ascii.bytes("*1\r\n$5\r\nMULTI\r\n");
    private static final byte[] EXEC = Ascii.bytes("*1\r\n$4\r\nEXEC\r\n");
    private static final int NO_DATABASE = -1;

    /// From this size on, the replication stream and the AOF buffer share one copy of an argument.
    private static final int SHARED_BYTES = 64 * 1024;

    private final ReplicationStream stream;
    private final AofBuffer aofBuffer;
    private final PropagationBuffer gathered = new PropagationBuffer();

    /// The SELECT for the request's first write, which precedes MULTI.
    private final PropagationBuffer opening = new PropagationBuffer();

    /// The database selected in the replication stream; reset to unknown when a new replica starts reading it.
    private int streamDatabase = NO_DATABASE;

    private BooleanSupplier isClosed = () -> false;
    private boolean skipsReplicas;
    private boolean skipsAof;
    private boolean staysOpen;
    private int changes;

    public Propagation(ReplicationStream stream, AofBuffer aofBuffer) {
        this.aofBuffer = aofBuffer;
        this.stream = stream;
    }

    /// Sets the condition under which local writes are not replicated, because this node does not produce the stream.
    public void closedWhile(BooleanSupplier condition) {
        isClosed = condition;
    }

    /// Suppresses propagation to replicas or the AOF (true suppresses), for a script's `redis.set_repl`.
    public void suppress(boolean toReplicas, boolean toAof) {
        skipsReplicas = toReplicas;
        skipsAof = toAof;
    }

    /// Sets whether the current request's writes still go to the replication stream although this master was
    /// demoted after the first of them. A failover may promote this node, so its data must match its stream.
    public void staysOpen(boolean wanted) {
        staysOpen = wanted;
    }

    /// Whether writes are currently appended to the replication stream.
    public boolean isOpen() {
        return stream.hasBacklog() && (staysOpen || !isClosed.getAsBoolean());
    }

    /// Forces a SELECT before the next write, for a new reader of the stream that does not know the current database.
    void forgetDatabase() {
        streamDatabase = NO_DATABASE;
    }

    /// The database selected in the replication stream; -1 if the next write will emit a SELECT.
    int streamDatabase() {
        return streamDatabase;
    }

    /// The heap that the buffered writes need: the maximum over this node, a replica and an AOF replay.
    public long gatheredBytes() {
        return Math.max(
                HeapBudget.ofChanges(changes, gathered.bytes()) + aofBuffer.gatheredBytes(), aofBuffer.replayBytes());
    }

    /// Buffers the command, or its rewritten form, for replication and the AOF.
    public void gather(Invocation in) {
        boolean isOwn = !in.client().isUpstream();
        boolean toStream = isOwn && !skipsReplicas && isOpen();
        boolean toAof =
                aofBuffer.takesChanges() && !skipsAof && !in.spec().has(CommandFlag.PUBSUB);
        if (!toStream && !toAof) {
            return;
        }
        int database = in.database().index();
        List<Rewrite> instead =
                toStream && toAof ? shared(in) : in.changes().replacements();
        for (int i = 0; i < instead.size(); i++) {
            if (toStream) {
                select(database);
                gathered.add(instead.get(i));
            }
            if (toAof) {
                aofBuffer.next(database, isOwn).add(instead.get(i));
            }
        }
        if (instead.isEmpty() && in.changes().propagatesVerbatim()) {
            if (toStream) {
                select(database);
                if (in.isInTransaction()) {
                    gathered.add(in.request());
                } else {
                    // No copy is needed: this is the request's last write, and the commit follows directly.
                    gathered.addBorrowed(in.request());
                }
            }
            if (toAof) {
                aofBuffer.next(database, isOwn).add(in.request());
            }
        }
    }

    /// The commands to propagate instead of the request. For a large request, one copy that the stream and the AOF
    /// share.
    private static List<Rewrite> shared(Invocation in) {
        Request request = in.request();
        if (!in.changes().propagatesVerbatim()
                || request.hasOffHeap()
                || request.argumentBytes() < (long) request.count() * SHARED_BYTES) {
            return in.changes().replacements();
        }
        byte[][] arguments = new byte[request.count()][];
        Arrays.setAll(arguments, request::bytes);
        return List.of(new Rewrite(arguments));
    }

    public void gather(int database, byte[]... arguments) {
        if (isOpen()) {
            select(database);
            gathered.add(arguments);
        }
        if (aofBuffer.takesChanges()) {
            aofBuffer.next(database, false).add(arguments);
        }
    }

    private void select(int database) {
        if (database != streamDatabase) {
            (changes == 0 ? opening : gathered).add(SELECT, Ascii.bytes(Integer.toString(database)));
            streamDatabase = database;
        }
        changes++;
    }

    /// Whether buffered writes are waiting for [#commit].
    public boolean hasGathered() {
        return changes > 0;
    }

    /// Appends the buffered writes to the replication stream, or discards them if this node is no longer master.
    ///
    /// @param separately the writes are independent and need no MULTI/EXEC
    /// @return whether anything was appended
    public boolean commit(boolean separately) {
        aofBuffer.commit(separately);
        if (changes == 0) {
            return false;
        }
        if (!staysOpen && isClosed.getAsBoolean()) {
            clear();
            // The discarded commands may have included a SELECT.
            forgetDatabase();
            return false;
        }
        boolean isTransaction = changes > 1 && !separately;
        opening.appendTo(stream);
        if (isTransaction) {
            stream.append(MULTI, 0, MULTI.length);
        }
        gathered.appendTo(stream);
        if (isTransaction) {
            stream.append(EXEC, 0, EXEC.length);
        }
        clear();
        return true;
    }

    private void clear() {
        opening.clear();
        gathered.clear();
        changes = 0;
    }
}
