package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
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
        final BooleanSupplier isDue;
        final BooleanSupplier handler;
        boolean isHandled;
        boolean isRefused;

        Waiting(BooleanSupplier isDue, BooleanSupplier handler) {
            this.isDue = isDue;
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

    /// @param isDue false while the request must wait, as keys do for lagging replicas
    /// @param handler returns false to be called again later
    void add(Client from, BooleanSupplier isDue, BooleanSupplier handler) {
        Waiting request = new Waiting(isDue, handler);
        requests.put(from, request);
        from.block(new BlockReason.ForDisk(request));
        // Further chunks wait in the socket. The query buffer would copy them each time it grows or is compacted.
        from.connection().readMore(false, Connection.StopReason.SENT_AHEAD);
    }

    void remove(Client gone) {
        requests.remove(gone);
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    boolean hasDueRequest() {
        return requests.values().stream().anyMatch(request -> request.isDue.getAsBoolean());
    }

    void handle() {
        // A handler that frees memory may disconnect clients, which changes the map.
        for (Waiting request : List.copyOf(requests.values())) {
            request.isHandled = request.isDue.getAsBoolean() && request.handler.getAsBoolean();
        }
        requests.values().removeIf(Waiting::isKnown);
    }

    void refuseAll() {
        requests.values().forEach(request -> request.isRefused = true);
        requests.clear();
    }
}
