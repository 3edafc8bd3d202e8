package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.heap.HeapSize;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The connected clients by id, in connection order.
public final class ClientRegistry {
    private final Map<Long, Client> byId = new LinkedHashMap<>();
    private final QueryBufferBudget queryBufferBudget;
    private long nextId = 1;
    private boolean limitsSmallOutput;
    private long writeRequests;
    private @Nullable Client lastHeldForStream;

    public ClientRegistry(BufferMemory memory) {
        queryBufferBudget = new QueryBufferBudget(HeapSize.MAX_BYTES / 2, memory);
    }

    /// Records that flow control delays the client's next write.
    public void beginsToWait(Client client) {
        client.overtaken().beginsToWait(writeRequests);
    }

    /// Records that a parsed request is held, at first or for a new reason.
    public void held(Client client, HoldReason reason) {
        // A client that has closed with unread output resets its connection, which drops the request.
        if (reason.isFlowControl()
                && (reason != HoldReason.OUTPUT || client.connection().pendingBytes() == 0)) {
            beginsToWait(client);
        }
        if (isForStream(reason)) {
            lastHeldForStream = client;
        }
    }

    /// Whether writes wait for replicas or the AOF.
    public boolean waitForStream() {
        return lastHeldForStream != null && isForStream(lastHeldForStream.holdReason());
    }

    private static boolean isForStream(@Nullable HoldReason reason) {
        return reason == HoldReason.AOF || reason == HoldReason.REPLICA_LAG;
    }

    /// Whether the client's next write must wait for [HoldReason#CLOSE_CHECK].
    public boolean needsCloseCheck(Client client) {
        return client.overtaken().isOvertaken(writeRequests)
                && client.connection().mayHideClose()
                && !client.connection().hasInputEnded();
    }

    /// Whether the client's waiting writes are overtaken, and it has stopped sending or may have.
    public boolean mayHaveAbandoned(Client client) {
        return client.overtaken().isOvertaken(writeRequests)
                && (client.connection().mayHideClose() || client.connection().hasInputEnded());
    }

    /// Counts a write request that is about to run.
    ///
    /// @return false if it is an [OvertakenWrite], which must not run
    public boolean admitWrite(Client client) {
        if (client.overtaken().isAbandoned(client.connection(), writeRequests)) {
            return false;
        }
        writeRequests++;
        client.awaitsWriteReply(true);
        return true;
    }

    /// The heap budget for the pending requests of all clients.
    public QueryBufferBudget queryBufferBudget() {
        return queryBufferBudget;
    }

    /// Whether output buffer limits apply from the first byte, for DEBUG CLIENT-ENFORCE-REPLY-LIST.
    public boolean limitsSmallOutput() {
        return limitsSmallOutput;
    }

    public void limitsSmallOutput(boolean enabled) {
        limitsSmallOutput = enabled;
    }

    public long newId() {
        return nextId++;
    }

    public void add(Client client) {
        byId.put(client.id(), client);
    }

    public void remove(Client client) {
        recount(client, client.name(), "");
        recount(client, client.libraryName(), "");
        recount(client, client.libraryVersion(), "");
        byId.remove(client.id());
    }

    /// Sets a client's name.
    ///
    /// @throws ErrorReply if the name does not fit the heap budget that all clients share. Library names and
    ///     versions count against that budget too
    public void name(Client client, String name) {
        recount(client, client.name(), name);
        client.name(name);
    }

    public void libraryName(Client client, String name) {
        recount(client, client.libraryName(), name);
        client.libraryName(name);
    }

    public void libraryVersion(Client client, String version) {
        recount(client, client.libraryVersion(), version);
        client.libraryVersion(version);
    }

    private void recount(Client client, String before, String after) {
        if (byId.containsKey(client.id())) {
            queryBufferBudget.rename(before, after);
        }
    }

    public @Nullable Client find(long id) {
        return byId.get(id);
    }

    public Collection<Client> all() {
        return byId.values();
    }

    /// Disconnects the matching clients, and returns their number. The `caller` receives its reply first.
    public int kill(@Nullable Client caller, Predicate<Client> wanted) {
        int killed = 0;
        for (Client client : List.copyOf(all())) {
            if (!wanted.test(client)) {
                continue;
            }
            killed++;
            if (client == caller) {
                client.closeAfterReply();
            } else {
                client.kill();
            }
        }
        return killed;
    }

    public int size() {
        return byId.size();
    }
}
