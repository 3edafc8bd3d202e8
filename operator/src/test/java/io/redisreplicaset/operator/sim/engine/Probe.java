package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.datanode.resp.RespValue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The client of the checks. Its calls run the simulation until they have a result.
final class Probe {
    private static final long MAX_RECOVERY_NANOS = 120 * SECOND;
    private static final long CHECK_NANOS = 100 * MS;

    private final World world;
    private final Timeline time;

    Probe(World world) {
        this.world = world;
        this.time = world.time();
    }

    static boolean isOk(RespValue reply) {
        return reply.equals(new RespValue.Simple("OK"));
    }

    void await(String failure, BooleanSupplier condition) {
        long deadline = time.now() + MAX_RECOVERY_NANOS;
        do {
            if (time.now() > deadline) {
                throw new AssertionError(failure + " after " + MAX_RECOVERY_NANOS / SECOND + " s");
            }
            time.runFor(CHECK_NANOS);
        } while (!condition.getAsBoolean());
    }

    /// Checks the history against the list on the set's master.
    ///
    /// @return false if the master has not answered
    boolean verify(History history, SimCluster cluster) {
        long floor = history.floor();
        Optional<List<String>> list = list(cluster);
        list.ifPresent(elements -> history.verify(floor, elements));
        return list.isPresent();
    }

    /// The [History]'s list on the set's master; empty if the master has not answered.
    Optional<List<String>> list(SimCluster cluster) {
        RespValue reply = ask(cluster.master().address(Pod.MASTER_PORT), "LRANGE", History.KEY, "0", "-1");
        return reply instanceof RespValue.Sequence(List<RespValue> elements)
                ? Optional.of(elements.stream().map(RespValue::asText).toList())
                : Optional.empty();
    }

    /// Runs the simulation until the reply arrives. A broken connection is returned as an error reply.
    RespValue ask(InetSocketAddress address, String... command) {
        List<RespValue> replies = new ArrayList<>();
        RespConnection connection = new RespConnection(world, SimClient.HOST, address);
        connection.call(
                List.of(List.of(command)),
                Duration.ofSeconds(1),
                replies::addAll,
                why -> replies.add(new RespValue.Failure(why)));
        time.runUntil(() -> !replies.isEmpty(), MAX_RECOVERY_NANOS);
        connection.close();
        return replies.getFirst();
    }
}
