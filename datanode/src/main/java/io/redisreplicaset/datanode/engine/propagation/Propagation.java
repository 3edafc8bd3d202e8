package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.Rewrite;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Appends writes to the replication stream and the AOF buffer, in execution order.
///
/// All writes of one request (a command or a transaction, plus deletions of the expired keys that it found) are
/// buffered and appended together, inside MULTI/EXEC if there are several.
public final class Propagation {
    private static final byte[] SELECT = Ascii.bytes("SELECT");
    private static final byte[] MULTI = Ascii.bytes("*1\r\n$5\r\nMULTI\r\n");
    private static final byte[] EXEC = Ascii.bytes("*1\r\n$4\r\nEXEC\r\n");
    private static final int NO_DATABASE = -1;

    /// Arguments of at least this size are copied only once, and that copy is shared by replication and the AOF.
    private static final int SHARED_BYTES = 64 * 1024;

    private final ReplicationStream stream;
    private final AofBuffer aofBuffer;
    private final PropagationBuffer gathered;

    /// Holds the SELECT for the request's first write. It is kept separately so that it can be sent before MULTI.
    private final PropagationBuffer opening = new PropagationBuffer();

    /// The database selected in the replication stream; reset to unknown when a new replica starts reading it.
    private int streamDatabase = NO_DATABASE;

    private BooleanSupplier isClosed = () -> false;
    private boolean skipsReplicas;
    private boolean skipsAof;
    private boolean staysOpen;
    private int changes;
    private @Nullable WriteObserver observer;
    private @Nullable TimeRecords times;
    private boolean hasChangedData;

    public Propagation(ReplicationStream stream, AofBuffer aofBuffer, BufferMemory memory) {
        this.gathered = new PropagationBuffer(memory);
        this.aofBuffer = aofBuffer;
        this.stream = stream;
    }

    /// Sets the condition under which this node's own writes are not replicated, for example while it is a replica.
    public void closedWhile(BooleanSupplier condition) {
        isClosed = condition;
    }

    /// Turns on the time records, which only members write.
    public void recordTimesWith(TimeRecords records) {
        times = records;
    }

    /// Forces a time record before the next write, for a reader that may begin at the present offset.
    public void repeatTime() {
        if (times != null) {
            times.repeat();
        }
    }

    /// Whether any key or function has changed since [#watchForChanges], by a client, an upstream or this node itself.
    public boolean hasChangedData() {
        return hasChangedData;
    }

    public void watchForChanges() {
        hasChangedData = false;
    }

    /// Sets the only observer; null removes it. It does not see the writes of upstream clients.
    public void observeWith(@Nullable WriteObserver wanted) {
        observer = wanted;
    }

    public void reportUnreplicatedWrite() {
        hasChangedData = true;
        if (observer != null) {
            observer.onUnreplicatedWrite();
        }
    }

    /// Suppresses propagation to replicas or the AOF (true suppresses), for a script's `redis.set_repl`.
    public void suppress(boolean toReplicas, boolean toAof) {
        skipsReplicas = toReplicas;
        skipsAof = toAof;
    }

    /// Lets a request keep adding writes to the replication stream after this master was demoted halfway through
    /// it. The node may be promoted again, so its stream must contain every change to its data.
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
        repeatTime();
    }

    /// The database selected in the replication stream; -1 if the next write will emit a SELECT.
    int streamDatabase() {
        return streamDatabase;
    }

    /// The size of the current request's buffered writes.
    public long gatheredBytes() {
        return Math.max(gathered.bytes(), aofBuffer.gathered().bytes());
    }

    /// How often a write is buffered: for the replication stream, for the AOF, or both.
    public int copies() {
        return (stream.hasBacklog() ? 1 : 0) + (aofBuffer.takesChanges() ? 1 : 0);
    }

    /// Whether neither memory nor disk had space for the last buffered writes. The request must not write more.
    public boolean isOverdrawn() {
        return gathered.isOverdrawn() || aofBuffer.gathered().isOverdrawn();
    }

    /// Buffers the command, or its rewritten form, for replication and the AOF.
    public void gather(Invocation in) {
        hasChangedData = hasChangedData
                || in.dirty() > 0
                || (in.changes().areAny() && in.spec().has(CommandFlag.WRITE));
        if (observer != null && !in.client().isUpstream()) {
            show(in, observer);
        }
        boolean isOwn = !in.client().isUpstream() || in.client().isSlotImport();
        boolean toStream = isOwn && !skipsReplicas && isOpen();
        boolean toAof = aofBuffer.takesChanges() && !skipsAof && !in.spec().has(CommandFlag.PUBSUB);
        if (!toStream && !toAof) {
            return;
        }
        int database = in.database().index();
        List<Rewrite> instead = toStream && toAof ? shared(in) : in.changes().replacements();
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
                    // Do not copy the request: it is appended to the replication stream right after this, while its
                    // bytes are still valid.
                    gathered.addBorrowed(in.request());
                }
            }
            if (toAof) {
                aofBuffer.next(database, isOwn).add(in.request());
            }
        }
    }

    private static void show(Invocation in, WriteObserver observer) {
        if (in.changes().propagatesVerbatim()) {
            observer.onWrite(in.database().index(), in.request());
        }
        for (Rewrite command : in.changes().replacements()) {
            observer.onWrite(in.database().index(), command);
        }
    }

    /// The commands to replicate in place of the request, if any. For a large request, returns a single copy of it
    /// that replication and the AOF can share.
    private static List<Rewrite> shared(Invocation in) {
        Request request = in.request();
        if (!in.changes().propagatesVerbatim()
                || request.argumentBytes() >= SharedBytes.MIN_BYTES
                || request.argumentBytes() < (long) request.count() * SHARED_BYTES) {
            return in.changes().replacements();
        }
        byte[][] arguments = new byte[request.count()][];
        Arrays.setAll(arguments, request::bytes);
        return List.of(new Rewrite(arguments));
    }

    public void gather(int database, byte[]... arguments) {
        hasChangedData = true;
        if (observer != null) {
            observer.onWrite(database, new Rewrite(arguments));
        }
        if (isOpen()) {
            select(database);
            gathered.add(arguments);
        }
        if (aofBuffer.takesChanges()) {
            aofBuffer.next(database, false).add(arguments);
        }
    }

    /// Appends a master's command that uses no database and changes no data. The stream gets neither a SELECT nor a
    /// time record, which would also apply to the relayed writes that follow. Call between requests.
    public void appendBare(byte[]... arguments) {
        if (aofBuffer.takesChanges()) {
            aofBuffer.next(0, false).add(arguments);
            aofBuffer.commit(true);
        }
        gathered.add(arguments);
        gathered.appendTo(stream);
        clear();
    }

    /// Buffers a command of a slot migration that was applied without the dispatcher.
    public void gatherImported(int database, Request request) {
        hasChangedData = true;
        if (isOpen()) {
            select(database);
            gathered.add(request);
        }
        if (aofBuffer.takesChanges()) {
            aofBuffer.next(database, false).add(request);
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
            // A SELECT may have been discarded too, so make the next write send a new one.
            forgetDatabase();
            return false;
        }
        boolean isTransaction = changes > 1 && !separately;
        if (times != null) {
            times.beforeWrite(stream);
        }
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
