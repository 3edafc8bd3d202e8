package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.AppendOnlyControl;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.persistence.aof.CommandWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;

/// Collects writes in memory as commands run, until they are written to the AOF.
///
/// It differs from the replication stream in three ways. It is filled even without replicas, it includes local writes
/// on a replica, and it omits Pub/Sub messages and pings.
///
/// A *position* in this buffer is the number of write requests so far.
public final class AofBuffer {
    private static final byte[] SELECT = Ascii.bytes("SELECT");
    private static final byte[] MULTI = Ascii.bytes("MULTI");
    private static final byte[] EXEC = Ascii.bytes("EXEC");
    private static final int NO_DATABASE = -1;

    private final Clock clock;
    private final ReplyGate replies;
    private final QueryBufferBudget queryBufferBudget;
    private final Runnable allowOverwritingFiles;
    private AppendOnlyControl file = AppendOnlyControl.NONE;

    // The writes of the current request.
    private final PropagationBuffer gathered;
    private int changes;
    private int firstDatabase;
    private int lastDatabase;
    private boolean isOfClient;

    // The writes of completed requests, not yet passed to the disk thread.
    private final PropagationBuffer waiting = new PropagationBuffer();
    private int fileDatabase = NO_DATABASE;
    private long stampedSeconds;
    private long position;
    private long countedBytes;

    // Whether the AOF is enabled. The AOF writer keeps this field and those below up to date.
    private boolean isOn;
    private boolean isReplaying;
    private boolean stampsTime;
    private boolean holdsReplies;
    private long limitBytes = Long.MAX_VALUE;
    private long takenBytes;
    private long takenHeapBytes;
    private String writeError = "";

    public AofBuffer(
            Clock clock, ReplyGate replies, QueryBufferBudget queryBufferBudget, Runnable allowOverwritingFiles) {
        this.clock = clock;
        this.gathered = new PropagationBuffer(queryBufferBudget.memory());
        this.replies = replies;
        this.queryBufferBudget = queryBufferBudget;
        this.allowOverwritingFiles = allowOverwritingFiles;
    }

    /// The component that writes this buffer to the AOF.
    public AppendOnlyControl file() {
        return file;
    }

    public void file(AppendOnlyControl writer) {
        file = writer;
    }

    // ---- Buffering writes as commands run

    public boolean takesChanges() {
        return isOn && !isReplaying;
    }

    /// Returns the buffer to which the next write command must be added. First adds a SELECT if the database has
    /// changed.
    ///
    /// @param hasReply whether a client gets a reply for the write; false for writes from the master
    PropagationBuffer next(int database, boolean hasReply) {
        if (changes++ == 0) {
            firstDatabase = database;
        } else if (database != lastDatabase) {
            gathered.add(SELECT, DecimalText.bytes(database));
        }
        lastDatabase = database;
        isOfClient |= hasReply;
        return gathered;
    }

    PropagationBuffer gathered() {
        return gathered;
    }

    /// Queues the completed request's writes for the AOF.
    ///
    /// @param separately the writes are independent and need no MULTI/EXEC
    void commit(boolean separately) {
        if (changes == 0) {
            return;
        }
        if (isOn) {
            append(changes > 1 && !separately);
            recount();
            position++;
            if (isOfClient) {
                // A failed full sync can leave the old AOF protected from being overwritten. Lift that protection,
                // because this client's write must reach the disk.
                allowOverwritingFiles.run();
            }
            if (isOfClient && (holdsReplies || isCongested())) {
                replies.awaitAof(position);
            }
        }
        gathered.clear();
        changes = 0;
        isOfClient = false;
    }

    private void append(boolean isTransaction) {
        long seconds = stampsTime ? clock.unixMillis() / 1000 : 0;
        if (seconds > stampedSeconds) {
            stampedSeconds = seconds;
            waiting.addBytes(CommandWriter.timestamp(seconds));
        }
        if (firstDatabase != fileDatabase) {
            waiting.add(SELECT, DecimalText.bytes(firstDatabase));
        }
        fileDatabase = lastDatabase;
        if (isTransaction) {
            waiting.add(MULTI);
        }
        waiting.addAll(gathered);
        if (isTransaction) {
            waiting.add(EXEC);
        }
    }

    /// Counts the commands that wait for the disk against the memory limit for client requests. A small heap has no
    /// space for a separate allowance.
    private void recount() {
        long heapBytes = waiting.heapBytes() + takenHeapBytes;
        queryBufferBudget.resized(countedBytes, heapBytes);
        countedBytes = heapBytes;
    }

    /// Whether the disk is so far behind that further changes have to wait.
    public boolean isCongested() {
        return bytes() > limitBytes;
    }

    /// Whether this replica must pause applying its master's writes, because its AOF is being loaded or its disk is
    /// too far behind.
    public boolean holdsUpstream() {
        return isReplaying || isCongested();
    }

    /// The current AOF write error; empty if there is none.
    public String writeError() {
        return writeError;
    }

    /// Whether the AOF is being replayed. Keys neither expire nor are evicted then, since later commands may need them.
    public boolean isReplaying() {
        return isReplaying;
    }

    /// The bytes not yet written to the AOF, including those already passed to the disk thread.
    public long bytes() {
        return waiting.bytes() + takenBytes;
    }

    // ---- Handing buffered writes to the AOF writer

    public long position() {
        return position;
    }

    /// Removes and returns the queued commands up to [#position]. They count as buffered until [#written] is called.
    /// The caller clears them once the disk thread is done with them.
    public Chunks take() {
        takenHeapBytes += waiting.heapBytes();
        takenBytes += waiting.bytes();
        return waiting.take();
    }

    public void written(Chunks commands) {
        takenBytes -= commands.bytes();
        takenHeapBytes -= commands.heapBytes();
        recount();
    }

    /// Discards all unwritten commands.
    public void drop() {
        waiting.clear();
        takenBytes = 0;
        takenHeapBytes = 0;
        recount();
        beginFile();
    }

    /// Repeats the SELECT and the timestamp before the next write, because it may start a new file.
    public void beginFile() {
        fileDatabase = NO_DATABASE;
        stampedSeconds = 0;
    }

    public void on(boolean enabled) {
        isOn = enabled;
    }

    public void replaying(boolean value) {
        isReplaying = value;
    }

    public void stampsTime(boolean enabled) {
        stampsTime = enabled;
    }

    /// Sets whether the reply to a write waits until that write is in the AOF. [ReplyGate#journaled] then sends it.
    public void holdsReplies(boolean enabled) {
        holdsReplies = enabled;
    }

    /// Sets the limit on unwritten bytes, above which further writes wait.
    public void limitBytes(long bytes) {
        limitBytes = bytes;
    }

    public void writeError(String why) {
        writeError = why;
    }
}
