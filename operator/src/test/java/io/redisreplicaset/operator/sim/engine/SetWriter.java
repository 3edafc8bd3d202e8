package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;

import io.redisreplicaset.datanode.resp.RespValue;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A client that keeps appending to the [History] through one set's Service, whether or not that set is the primary.
final class SetWriter {
    private static final Set<String> EXPECTED_ERRORS =
            Set.of("LOADING", "MASTERDOWN", "NOQUORUM", "NOREPLICAS", "READONLY");
    /// A few seconds of writes of this size overflow a small backlog.
    private static final String PADDING = "x".repeat(512);

    private final World world;
    private final SimCluster cluster;
    private final History history;
    private final WriteTimes times;
    private @Nullable RespConnection connection;
    private boolean isPaused;

    SetWriter(World world, SimCluster cluster, History history, WriteTimes times) {
        this.world = world;
        this.cluster = cluster;
        this.history = history;
        this.times = times;
        next();
    }

    void pause(boolean pauses) {
        isPaused = pauses;
    }

    private void next() {
        world.time().after(world.time().between(0, 200 * MS), () -> {
            if (isPaused) {
                next();
            } else {
                append();
            }
        });
    }

    private void append() {
        if (connection == null || connection.isClosed()) {
            connection = new RespConnection(world, SimClient.HOST, cluster.service());
        }
        String element = history.newElement();
        times.sent(element);
        long floor = history.floor();
        connection.call(
                List.of(List.of("RPUSH", History.KEY, element), List.of("SET", "padding", PADDING)),
                Duration.ofSeconds(1),
                replies -> answered(element, floor, replies.getFirst()),
                _ -> next());
    }

    private void answered(String element, long floor, RespValue reply) {
        if (reply instanceof RespValue.Int(long length)) {
            history.appended(element, floor, length);
            times.reached(cluster, length);
            world.trace().count("acknowledged RPUSH", 1);
        } else if (!EXPECTED_ERRORS.contains(reply.asText().split(" ", 2)[0])) {
            throw new AssertionError("unexpected reply from " + cluster.name() + ": " + reply.asText());
        }
        next();
    }
}
