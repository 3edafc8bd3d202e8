package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Requests from other masters that wait for the end of the event-loop iteration, or for this master to accept writes.
/// A connection is blocked until its request is handled. That keeps its requests in order, limits this queue to one
/// request per connection, and makes the replies serve as flow control.
final class LinkInbox {
    static final String NOT_MASTER = "NOTMASTER This node is not the master of its shard";

    private static final class Waiting implements BlockReason.DeferredReply {
        final boolean isBulk;
        final BooleanSupplier handler;
        boolean isHandled;
        boolean isRefused;

        Waiting(boolean isBulk, BooleanSupplier handler) {
            this.isBulk = isBulk;
            this.handler = handler;
        }

        @Override
        public boolean isKnown() {
            return isHandled || isRefused;
        }

        @Override
        public void write(RespWriter reply) {
            if (isRefused) {
                reply.error(NOT_MASTER);
            } else {
                reply.ok();
            }
        }
    }

    private final Map<Client, Waiting> requests = new LinkedHashMap<>();

    /// @param isBulk whether the request has keys, and so must wait for lagging replicas
    /// @param handler returns false to be called again later
    void add(Client from, boolean isBulk, BooleanSupplier handler) {
        Waiting request = new Waiting(isBulk, handler);
        requests.put(from, request);
        from.block(new BlockReason.ForDisk(request));
    }

    void remove(Client gone) {
        requests.remove(gone);
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    boolean hasMessage() {
        return requests.values().stream().anyMatch(request -> !request.isBulk);
    }

    void handle(boolean includesBulk) {
        // A handler that frees memory may disconnect clients, which changes the map.
        for (Waiting request : List.copyOf(requests.values())) {
            request.isHandled = (includesBulk || !request.isBulk) && request.handler.getAsBoolean();
        }
        requests.values().removeIf(Waiting::isKnown);
    }

    void refuseAll() {
        requests.values().forEach(request -> request.isRefused = true);
        requests.clear();
    }
}
