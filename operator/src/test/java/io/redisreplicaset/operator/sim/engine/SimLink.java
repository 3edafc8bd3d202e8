package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.operator.coordinator.SocketlessLinks;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Action;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// A coordinator's connection to one data node. Commands are sent one at a time, each with a timeout.
final class SimLink {
    static final List<String> LOGIN = List.of("AUTH", "replicaset", Scenario.PASSWORD);

    private record Queued(SocketlessLinks.Request request, Runnable onDone) {}

    private final World world;
    private final InetSocketAddress address;
    private final SocketlessLinks protocol;
    private final Duration timeout;
    private final Queue<Queued> queue = new ArrayDeque<>();
    private @Nullable RespConnection connection;

    SimLink(World world, Pod pod, SocketlessLinks protocol, Duration timeout) {
        this.world = world;
        this.address = pod.address(Pod.PORT);
        this.protocol = protocol;
        this.timeout = timeout;
    }

    boolean isIdle() {
        return queue.isEmpty();
    }

    /// @param onDone runs when the data node's status is newer than the request, or unknown
    void run(SocketlessLinks.Request request, Runnable onDone) {
        queue.add(new Queued(request, onDone));
        if (queue.size() == 1) {
            send(request);
        }
    }

    private void send(SocketlessLinks.Request request) {
        List<List<String>> commands = List.of(request.words());
        if (connection == null || connection.isClosed()) {
            connection = new RespConnection(world, SimCoordinator.HOST, address);
            commands = List.of(LOGIN, request.words());
        }
        Instant sent = world.time().instant();
        connection.call(commands, timeout, replies -> answered(request, replies.getLast(), sent), why -> {
            protocol.unanswered(request, why, sent);
            finish();
        });
    }

    private void answered(SocketlessLinks.Request request, RespValue reply, Instant sent) {
        if (reply instanceof RespValue.Failure(String error) && !request.isStatus()) {
            world.trace().add(request.node(), "refusal", error);
        }
        if (protocol.answered(request, convert(reply), sent, world.time().instant())) {
            send(protocol.request(new Action.PollStatus(request.node())));
        } else {
            finish();
        }
    }

    private void finish() {
        Queued done = queue.remove();
        if (!queue.isEmpty()) {
            send(queue.element().request());
        }
        done.onDone().run();
    }

    private static RespReply convert(RespValue value) {
        return switch (value) {
            case RespValue.Simple(String text) -> new RespReply.Text(text);
            case RespValue.Failure(String error) -> new RespReply.Failure(error);
            case RespValue.Int(long number) -> new RespReply.IntegerReply(number);
            case RespValue.Bulk bulk -> new RespReply.Bulk(bulk.asText());
            case RespValue.Absent _ -> new RespReply.Absent();
            case RespValue.Sequence(List<RespValue> elements) ->
                new RespReply.Sequence(elements.stream().map(SimLink::convert).toList());
            case RespValue.NumberText _, RespValue.Bool _, RespValue.Mapping _, RespValue.Push _ ->
                throw new AssertionError("expected a RESP2 reply, got " + value);
        };
    }

    void close() {
        if (connection != null) {
            connection.close();
        }
    }
}
