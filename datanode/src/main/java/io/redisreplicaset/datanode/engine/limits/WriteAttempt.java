package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;
import org.jspecify.annotations.Nullable;

/// One run of a client's write, script or transaction. The arguments of `COPY` or of a wildcard path do not show how
/// much memory it needs, and no key can be evicted while it runs. So a request that lacks memory before it has had any
/// effect is *postponed*: it gets no reply, waits in [MemoryWaits] for what it has lacked, and runs again.
public final class WriteAttempt {
    private final MemoryUse use;
    private final Memory memory;
    private final MemoryWaits waits;

    /// Null unless the running request could start over.
    private @Nullable Client client;

    private long initialDataBytes;
    private long initialProcessBytes;
    private long reservedHeapBytes;
    private @Nullable Shortfall shortfall;
    private boolean isPostponed;

    /// The needs of a request up to a refused reservation.
    ///
    /// @param dataBytes its growth of the data set
    /// @param heapBytes its temporary memory
    /// @param takenBytes the part of both that it had got. A request that grows in steps needs more
    record Shortfall(long dataBytes, long heapBytes, long takenBytes) {
        long totalBytes() {
            return dataBytes + heapBytes;
        }
    }

    WriteAttempt(MemoryUse use, Memory memory, MemoryWaits waits) {
        this.use = use;
        this.memory = memory;
        this.waits = waits;
    }

    /// Must be called before a request that may be postponed.
    public void begin(Client writer) {
        client = writer;
        initialDataBytes = memory.compactedBytes();
        initialProcessBytes = use.otherBytes();
        reservedHeapBytes = 0;
        shortfall = null;
    }

    /// Records that the request has done something that must not happen twice.
    public void hadEffect() {
        client = null;
    }

    /// Whether the request could still be postponed. Once false, it stays false.
    public boolean isRepeatable() {
        if (client != null && !waits.mayRepeat(client)) {
            client = null;
        }
        return client != null;
    }

    long addedDataBytes() {
        return Math.max(0, memory.compactedBytes() - initialDataBytes);
    }

    void reservedHeap(long bytes) {
        reservedHeapBytes += bytes;
    }

    /// Records a refused reservation.
    void lacked(long dataBytes, long heapBytes) {
        if (client != null) {
            long takenData = addedDataBytes();
            long takenHeap = Math.max(reservedHeapBytes, use.otherBytes() - initialProcessBytes);
            shortfall = new Shortfall(takenData + dataBytes, takenHeap + heapBytes, takenData + takenHeap);
        }
    }

    /// Postpones the request, whose command has lacked memory and changed nothing, if waiting can help it.
    public void tryPostpone(Database database, CommandSpec spec, Request request) {
        isPostponed = client != null
                && shortfall != null
                && waits.repeat(client, shortfall, Operands.of(database, spec, request), initialDataBytes);
    }

    /// Whether the request must stop, and its reply be discarded.
    public boolean isPostponed() {
        return isPostponed;
    }

    void end() {
        client = null;
        isPostponed = false;
    }
}
